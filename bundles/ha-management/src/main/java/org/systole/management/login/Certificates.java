package org.systole.management.login;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.support.InputLimit;

/** The certificate of the site, or one of the node's own. */
public final class Certificates {
    private static final Logger log = LoggerFactory.getLogger(Certificates.class);

    /** A file with a key needs some password; what protects this one is that only its owner can read it. */
    private static final String STORE = "systole";

    /** A failure leaves the interface off until the node restarts, and a busy machine can need over a minute. */
    private static final Duration KEYTOOL_LIMIT = Duration.ofMinutes(10);

    /** The tag of a host name among the alternative names of a certificate. */
    private static final int DNS_NAME = 2;

    private static final int VALID_DAYS = 800;
    private static final Duration RENEWED_BEFORE = Duration.ofDays(30);
    private static final Pattern KEY = Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]+)-----END PRIVATE KEY-----");

    private Certificates() {}

    /**
     * From files as certification authorities give them.
     *
     * @param certificate PEM, the server's own first, then those between it and the authority
     * @param key PEM, without a password
     * @throws IOException in a sentence, if they cannot be used
     */
    public static SSLContext ofSite(Path certificate, Path key) throws IOException {
        try (InputStream in = new ByteArrayInputStream(InputLimit.SETTINGS.read(certificate))) {
            Certificate[] chain = CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                    .toArray(Certificate[]::new);
            if (chain.length == 0) {
                throw new IOException(certificate + " contains no certificate");
            }
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("console", key(key, chain[0].getPublicKey().getAlgorithm()), STORE.toCharArray(), chain);
            return context(store);
        } catch (NoSuchFileException e) {
            throw new IOException("file not found: " + e.getFile(), e);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(
                    certificate + " and " + key + " are not a valid certificate and key: " + e.getMessage(), e);
        }
    }

    /** The host names for which the first certificate of a PEM file is valid; none if the file is unusable. */
    public static List<String> hostNames(Path certificate) {
        try (InputStream in = new ByteArrayInputStream(InputLimit.SETTINGS.read(certificate))) {
            X509Certificate first =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
            return Stream.ofNullable(first.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> name.getFirst().equals(DNS_NAME))
                    .map(name -> name.get(1).toString())
                    .toList();
        } catch (IOException | GeneralSecurityException e) {
            log.debug("Cannot read the names in {}: {}", certificate, e.getMessage());
            return List.of();
        }
    }

    private static PrivateKey key(Path file, String algorithm) throws IOException, GeneralSecurityException {
        Matcher found = KEY.matcher(new String(InputLimit.SETTINGS.read(file), StandardCharsets.ISO_8859_1));
        if (!found.find()) {
            throw new InvalidKeySpecException("the key is not an unencrypted PKCS#8 key; convert it with:"
                    + " openssl pkcs8 -topk8 -nocrypt -in OLD -out NEW");
        }
        byte[] encoded = Base64.getMimeDecoder().decode(found.group(1));
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
    }

    /**
     * One that the node made itself, and keeps until shortly before it ends.
     *
     * @param names of the node, as {@code dns:NAME} or {@code ip:ADDRESS}
     * @throws IOException in a sentence, if it cannot be made
     */
    public static SSLContext ofNode(Path file, List<String> names, Clock clock) throws IOException {
        try {
            if (!Files.exists(file) || ends(file, clock)) {
                make(file, names);
            }
            KeyStore store = read(file);
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(store.getCertificate("console").getEncoded());
            log.info(
                    "{} is a self-signed certificate; browsers will ask whether to trust it. Its fingerprint"
                            + " (SHA-256) is {}.",
                    file,
                    HexFormat.ofDelimiter(":").withUpperCase().formatHex(digest));
            return context(store);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " cannot be used: " + e.getMessage() + "; delete it to generate a new one", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the node is shutting down", e);
        }
    }

    private static KeyStore read(Path file) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(new ByteArrayInputStream(Files.readAllBytes(file)), STORE.toCharArray());
        return store;
    }

    private static boolean ends(Path file, Clock clock) throws IOException, GeneralSecurityException {
        X509Certificate certificate = (X509Certificate) read(file).getCertificate("console");
        return certificate.getNotAfter().toInstant().isBefore(clock.instant().plus(RENEWED_BEFORE));
    }

    /** The platform's own tool does it: the platform has no classes for it that one may use. */
    private static void make(Path file, List<String> names) throws IOException, InterruptedException {
        Path closed = Files.createTempDirectory(
                file.getParent(),
                "certificate",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Path fresh = closed.resolve("new.p12");
        Path said = closed.resolve("said");
        Process tool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-J-XX:+UseSerialGC",
                        "-J-XX:TieredStopAtLevel=1",
                        "-genkeypair",
                        "-alias",
                        "console",
                        "-keyalg",
                        "EC",
                        "-groupname",
                        "secp256r1",
                        "-dname",
                        "CN=Systole console",
                        "-validity",
                        String.valueOf(VALID_DAYS),
                        "-ext",
                        "SAN=" + String.join(",", names),
                        "-storetype",
                        "PKCS12",
                        "-storepass",
                        STORE,
                        "-keystore",
                        fresh.toString())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        boolean ended = tool.waitFor(KEYTOOL_LIMIT.toSeconds(), TimeUnit.SECONDS);
        tool.destroyForcibly();
        String words = Files.readString(said).strip();
        try {
            if (!ended) {
                throw new IOException("keytool created no certificate in " + KEYTOOL_LIMIT.toMinutes() + " minutes");
            }
            if (!Files.exists(fresh)) {
                throw new IOException("keytool failed to create a certificate: " + words);
            }
            Files.setPosixFilePermissions(fresh, PosixFilePermissions.fromString("rw-------"));
            Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(fresh);
            Files.deleteIfExists(said);
            Files.deleteIfExists(closed);
        }
    }

    private static SSLContext context(KeyStore store) throws GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, STORE.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }
}
