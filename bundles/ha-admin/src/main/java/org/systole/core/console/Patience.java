package org.systole.core.console;

import java.util.function.BooleanSupplier;
import org.systole.core.host.Processors;

/**
 * How long what is not urgent, such as a page, lets a cluster go first that is not calm: for so many looks, and up to
 * four times as many while there is no free processor to begin on.
 */
public final class Patience {
    private static final int WHILE_BUSY = 4;

    private final int looks;
    private final BooleanSupplier busy;

    /** @param busy whether more threads want a processor than there are */
    public Patience(int looks, BooleanSupplier busy) {
        this.looks = looks;
        this.busy = busy;
    }

    /** By the processors of this machine. */
    public static Patience of(int looks) {
        return new Patience(looks, Processors.local()::isBusy);
    }

    /** Whether it is over after so many looks. */
    public boolean isOver(int looked) {
        return looked >= WHILE_BUSY * looks || looked >= looks && !busy.getAsBoolean();
    }
}
