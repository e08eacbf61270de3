/**
 * Derives the view of all nodes' plug-ins, and their problems, from the cluster state. It uses no I/O and nothing else
 * of the node. Start reading at {@link org.systole.core.node.plugin.view.PluginViews}.
 */
package org.systole.core.node.plugin.view;
