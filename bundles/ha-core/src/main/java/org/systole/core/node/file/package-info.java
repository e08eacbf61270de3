/**
 * Adopts, writes and compares the files that must be identical on all nodes, as agents declare them. It may use the
 * node's snapshot, its agents and its requests to other nodes. Start reading at {@link
 * org.systole.core.node.file.LocalSharedFiles}.
 */
package org.systole.core.node.file;
