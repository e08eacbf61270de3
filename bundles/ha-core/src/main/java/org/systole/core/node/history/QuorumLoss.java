package org.systole.core.node.history;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.systole.core.node.service.NodeServices;

/** Remembers when this process lost quorum last, which the log cannot record. */
public final class QuorumLoss implements NodeServices.Service {
    private final BooleanSupplier quorate;
    private final LongSupplier millis;
    private boolean had;
    private volatile long at;

    public QuorumLoss(BooleanSupplier quorate, LongSupplier millis) {
        this.quorate = quorate;
        this.millis = millis;
    }

    /** Cluster time in milliseconds; 0 for never. */
    public long at() {
        return at;
    }

    @Override
    public void register(NodeServices services) {
        services.onStep(() -> {
            boolean has = quorate.getAsBoolean();
            if (had && !has) {
                at = millis.getAsLong();
            }
            had = has;
        });
    }
}
