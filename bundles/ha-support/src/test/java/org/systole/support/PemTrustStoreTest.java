package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PemTrustStoreTest {
    @TempDir
    Path directory;

    private static String pem(X509Certificate certificate) throws CertificateException {
        return "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(certificate.getEncoded())
                + "\n-----END CERTIFICATE-----\n";
    }

    @Test
    void anEmptyNameSelectsTheDefaultContext() throws Exception {
        assertThat(PemTrustStore.context("")).isSameAs(SSLContext.getDefault());
    }

    @Test
    void loadsExactlyTheCertificatesOfTheFile() throws Exception {
        TrustManagerFactory defaults = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        defaults.init((KeyStore) null);
        X509Certificate[] roots = ((X509TrustManager) defaults.getTrustManagers()[0]).getAcceptedIssuers();
        Path file = Files.writeString(directory.resolve("ca.pem"), pem(roots[0]) + pem(roots[1]));

        KeyStore store = PemTrustStore.load(file);

        assertThat(store.size()).isEqualTo(2);
        assertThat(store.getCertificateAlias(roots[0])).isNotNull();
        assertThat(store.getCertificateAlias(roots[1])).isNotNull();
        assertThat(PemTrustStore.context(file.toString())).isNotSameAs(SSLContext.getDefault());
    }

    @Test
    void rejectsAMissingOrMalformedFile() throws Exception {
        Path file = directory.resolve("ca.pem");
        assertThatThrownBy(() -> PemTrustStore.context(file.toString())).isInstanceOf(NoSuchFileException.class);

        Files.writeString(file, "not a certificate");
        assertThatThrownBy(() -> PemTrustStore.context(file.toString())).isInstanceOf(CertificateException.class);
    }
}
