/**
 * Keeps a call into a site plug-in from ending one node after another, and reports faulty plug-ins. Uses the guards of
 * the registries, the messenger and a cluster option. Start reading at
 * {@link org.systole.core.node.crash.PluginSupervisor}.
 */
package org.systole.core.node.crash;
