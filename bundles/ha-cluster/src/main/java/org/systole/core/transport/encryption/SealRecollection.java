package org.systole.core.transport.encryption;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Epochs for heartbeats, remembered as long as the process lives, because their thread waits for no disk. A heartbeat
 * recorded before this process started can be repeated to it once, which keeps nobody in the view.
 */
public final class SealRecollection implements SealMemory {
    private final long own;
    private final Map<String, Long> newest = new ConcurrentHashMap<>();

    /** @param own greater than that of any earlier life */
    public SealRecollection(long own) {
        this.own = own;
    }

    @Override
    public long nextOwnEpoch() {
        return own;
    }

    @Override
    public void rememberOwnEpoch(long epoch) {
        // The next start takes its epoch from the file, and is notified again if that is too low.
    }

    @Override
    public long newestEpoch(String sender) {
        return newest.getOrDefault(sender, Long.MIN_VALUE);
    }

    @Override
    public void rememberEpoch(String sender, long epoch) {
        newest.put(sender, epoch);
    }
}
