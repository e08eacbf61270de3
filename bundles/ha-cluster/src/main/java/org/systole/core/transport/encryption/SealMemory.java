package org.systole.core.transport.encryption;

/** What sealing must remember beyond the life of a process: epochs, its own and those of its peers. */
public interface SealMemory {
    /** A number for a new life of this node, greater than that of any life before. */
    long nextOwnEpoch();

    /** Records that this node has advanced to an epoch, so that later ones are greater. Does not wait for a disk. */
    void rememberOwnEpoch(long epoch);

    /** The newest epoch seen of a sender; {@code Long.MIN_VALUE} when it was never met. */
    long newestEpoch(String sender);

    /** Remembers the newest epoch of a sender. */
    void rememberEpoch(String sender, long epoch);
}
