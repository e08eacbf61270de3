/**
 * The cluster's shared state as an immutable value, its layout, and the entries of the Raft log that change it. Pure:
 * no clock, thread, I/O, randomness or logging; of its subpackages it uses only {@code operation}. Start reading at
 * {@code ClusterState}.
 */
package org.systole.core.state;
