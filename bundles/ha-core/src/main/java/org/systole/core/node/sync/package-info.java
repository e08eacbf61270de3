/**
 * What nodes keep in step with each other: clocks, cluster keys, heartbeat timings, node names and ha.cf. Does not use
 * the wiring in the parent package.
 * Start reading at {@link org.systole.core.node.sync.SettingsKeeper}.
 */
package org.systole.core.node.sync;
