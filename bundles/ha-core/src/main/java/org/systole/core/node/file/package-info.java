/**
 * Files that must be identical on all nodes, as agents declare them. {@link
 * org.systole.core.node.file.LocalSharedFiles} publishes this node's versions, and {@link
 * org.systole.core.node.file.SharedFileTransfer} lets commands compare and replace those of all nodes.
 */
package org.systole.core.node.file;
