/**
 * The immutable view of the cluster that the node publishes to its readers, with and without quorum. Does not use the
 * wiring in the parent package.
 * Start reading at {@link org.systole.core.node.snapshot.NodeSnapshot}.
 */
package org.systole.core.node.snapshot;
