package org.systole.core.executor;

import org.systole.core.host.Processors;

/** Four, for which nobody else asks at first. */
final class FakeProcessors implements Processors {
    volatile int wanted;

    @Override
    public int count() {
        return 4;
    }

    @Override
    public int wanted() {
        return wanted;
    }
}
