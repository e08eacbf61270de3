package org.systole.management.login;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** How large a request over JMX or Jolokia may be. */
public final class RequestSize {
    public static final int BEFORE_LOGIN = 16 << 10;
    public static final int ORDINARY = 512 << 10;

    /** For administrators, one request at a time. It fits a jar of 16 MiB in Base64. */
    public static final int LARGE = 24 << 20;

    private static final Semaphore LARGE_REQUEST = new Semaphore(1);

    private RequestSize() {}

    /** Returns whether the caller may read a large request. If so, it must call {@link #endLarge}. */
    public static boolean beginLarge() {
        try {
            return LARGE_REQUEST.tryAcquire(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public static void endLarge() {
        LARGE_REQUEST.release();
    }
}
