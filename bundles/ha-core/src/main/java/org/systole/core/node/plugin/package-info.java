/**
 * A node's part in cluster-wide plug-ins: it publishes what it runs, exchanges jars with other nodes, and activates
 * what the log asks for. It uses the launcher's {@code NodePlugins} and the messenger. Start reading at
 * {@link org.systole.core.node.plugin.PluginService}.
 */
package org.systole.core.node.plugin;
