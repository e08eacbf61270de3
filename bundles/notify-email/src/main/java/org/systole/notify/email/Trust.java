package org.systole.notify.email;

import java.io.IOException;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLSocketFactory;
import org.systole.api.notify.ParameterException;
import org.systole.support.PemTrustStore;

/** Whose certificates are believed. */
final class Trust {
    private Trust() {}

    /**
     * Sockets that believe the certificates in this PEM file, or those of the Java platform where none is named.
     *
     * @throws ParameterException when the file cannot be used; the message says why
     */
    static SSLSocketFactory sockets(String caFile) {
        try {
            return PemTrustStore.context(caFile).getSocketFactory();
        } catch (IOException | GeneralSecurityException e) {
            throw new ParameterException(
                    "smtp_ca_file",
                    "parameter smtp_ca_file=" + caFile + " cannot be used: " + e.getMessage()
                            + "; specify a readable file of PEM certificates",
                    e);
        }
    }
}
