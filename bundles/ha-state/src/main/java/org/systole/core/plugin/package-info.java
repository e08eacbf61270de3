/**
 * The replicated state of plug-ins: which jars the cluster has installed, what each node runs, and the rollout in
 * progress. This package is pure, and uses nothing of the rest of the state. Start reading at
 * {@link org.systole.core.plugin.ClusterPlugins}, then {@link org.systole.core.plugin.RolloutRules}.
 */
package org.systole.core.plugin;
