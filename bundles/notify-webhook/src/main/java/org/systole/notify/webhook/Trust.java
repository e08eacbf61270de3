package org.systole.notify.webhook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import org.systole.api.notify.ParameterException;
import org.systole.support.PemTrustStore;

/**
 * Who vouches for servers.
 *
 * @param file certificates in PEM; empty for those of the Java platform
 * @param modified when it was written, so that a new one counts at once
 */
record Trust(String file, long modified) {
    static Trust in(String file) {
        try {
            return new Trust(
                    file,
                    file.isEmpty()
                            ? 0
                            : Files.getLastModifiedTime(Path.of(file)).toMillis());
        } catch (IOException e) {
            throw unusable(file, e);
        }
    }

    private static ParameterException unusable(String file, Exception why) {
        return new ParameterException(
                "ca_file", "parameter ca_file=" + file + " contains no PEM certificates: " + why, why);
    }

    SSLContext context() {
        try {
            return PemTrustStore.context(file);
        } catch (IOException | GeneralSecurityException e) {
            throw unusable(file, e);
        }
    }
}
