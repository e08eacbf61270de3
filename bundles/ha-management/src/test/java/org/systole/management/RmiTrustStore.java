package org.systole.management;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** RMI clients keep the first default TLS context of their JVM, so every test that uses one installs this first. */
final class RmiTrustStore implements X509TrustManager {
    private static final Set<X509Certificate> TRUSTED = ConcurrentHashMap.newKeySet();

    private RmiTrustStore() {}

    static void install(X509Certificate... trusted) throws GeneralSecurityException {
        TRUSTED.addAll(Set.of(trusted));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new RmiTrustStore()}, null);
        SSLContext.setDefault(context);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        if (!TRUSTED.contains(chain[0])) {
            throw new CertificateException("unknown certificate");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("no client is trusted");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
