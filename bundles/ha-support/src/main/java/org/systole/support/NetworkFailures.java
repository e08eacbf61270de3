package org.systole.support;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.stream.Stream;

/** Decides whether a failed connection is worth retrying. */
public final class NetworkFailures {
    /** A chain of causes can be circular. */
    private static final int MOST_CAUSES = 20;

    private NetworkFailures() {}

    /** Whether the peer's certificate was rejected. Java also reports an early close as a failed handshake. */
    public static boolean isUntrustedCertificate(Throwable failure) {
        return causes(failure).anyMatch(CertificateException.class::isInstance);
    }

    /** Whether it is an I/O failure that may pass, which includes a broken TLS handshake. */
    public static boolean isTemporary(Throwable failure) {
        return causes(failure).anyMatch(IOException.class::isInstance) && !isUntrustedCertificate(failure);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MOST_CAUSES);
    }
}
