/**
 * This node's part of the Raft log on disk: segments, the snapshot, term and vote, and their recovery after a crash. It
 * knows neither the network nor the Raft protocol. Start reading at {@code LogStore}.
 */
package org.systole.core.replication.storage;
