package org.systole.management.rmi;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicBoolean;
import org.systole.management.login.RequestSize;

/** Limits what one connection may send between two responses. A deserialization filter does not see strings. */
final class RequestQuota {
    private final AtomicBoolean large = new AtomicBoolean();
    private long received;
    private int limit = RequestSize.BEFORE_LOGIN;

    /** Called when the request turns out to be for a connection that has logged in. */
    void allowOrdinary() {
        limit = Math.max(limit, RequestSize.ORDINARY);
    }

    boolean allowLarge() {
        if (!large.get() && RequestSize.beginLarge()) {
            large.set(true);
            limit = RequestSize.LARGE;
        }
        return large.get();
    }

    void release() {
        if (large.getAndSet(false)) {
            RequestSize.endLarge();
        }
    }

    InputStream limit(InputStream source) {
        return new FilterInputStream(source) {
            @Override
            public int read() throws IOException {
                count(1);
                return in.read();
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return count(in.read(buffer, offset, length));
            }
        };
    }

    private int count(int bytes) throws IOException {
        received += bytes;
        if (received > limit) {
            throw new IOException("the request exceeds the limit of " + (limit >> 10) + " KiB");
        }
        return bytes;
    }

    OutputStream resetOnResponse(OutputStream target) {
        return new FilterOutputStream(target) {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] buffer, int offset, int length) throws IOException {
                release();
                received = 0;
                limit = RequestSize.BEFORE_LOGIN;
                out.write(buffer, offset, length);
            }
        };
    }
}
