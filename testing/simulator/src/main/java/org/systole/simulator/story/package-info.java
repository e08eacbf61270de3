/**
 * What happens to a simulated cluster, as text that an operator can read and the search can replay. It may use the
 * simulated cluster. Start reading at {@code Story}.
 */
package org.systole.simulator.story;
