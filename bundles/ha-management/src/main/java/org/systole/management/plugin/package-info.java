/**
 * Implements the plug-in API for the cluster state and for MBeans. It uses the console's views, and calls plug-ins only
 * on threads of their own. Start reading at {@link org.systole.management.plugin.ClusterStateProvider}.
 */
package org.systole.management.plugin;
