/**
 * The status of the cluster, which all commands and monitoring interfaces render. Pure; it uses the controller's
 * decisions and the scheduler. Start reading at {@link org.systole.core.status.StatusModel}.
 */
package org.systole.core.status;
