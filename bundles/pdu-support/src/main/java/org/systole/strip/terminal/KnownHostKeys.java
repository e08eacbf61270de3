package org.systole.strip.terminal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.strip.Trouble;
import org.systole.support.AtomicFile;

/** The fingerprint that this node has seen at each address and port, in a file for each. Thread-safe. */
public final class KnownHostKeys {
    private static final Logger log = LoggerFactory.getLogger(KnownHostKeys.class);

    private final Optional<Path> directory;

    /** Those that could not be stored. A full disk must not prevent a fencing. */
    private final Map<String, String> unsaved = new TreeMap<>();

    private KnownHostKeys(Optional<Path> directory) {
        this.directory = directory;
    }

    /** Those of the node with this base directory. Without one, they last as long as this object. */
    public static KnownHostKeys of(Optional<String> base) {
        return new KnownHostKeys(base.map(path -> Path.of(path, "var", "ssh-host-keys")));
    }

    /** The configured fingerprint, or else the remembered one; empty before the first connection. */
    synchronized String expected(Login login) throws Trouble {
        if (!login.hostKey().isEmpty()) {
            return login.hostKey();
        }
        try {
            return remembered(name(login));
        } catch (IOException e) {
            throw new Trouble(
                    Trouble.Kind.REFUSED,
                    "cannot read the remembered host key of " + login.host() + ": " + e + "; set ssh_host_key");
        }
    }

    private String remembered(String name) throws IOException {
        Optional<Path> file = directory.map(path -> path.resolve(name)).filter(Files::exists);
        if (unsaved.containsKey(name) || file.isEmpty()) {
            return unsaved.getOrDefault(name, "");
        }
        String fingerprint = Files.readString(file.get(), ISO_8859_1).strip();
        if (!fingerprint.matches(HostKey.FINGERPRINT)) {
            throw new IOException(file.get() + " contains no fingerprint");
        }
        return fingerprint;
    }

    /** Records an accepted key. A configured one replaces what was remembered, so the parameter can be removed. */
    synchronized void remember(Login login, String fingerprint) {
        String name = name(login);
        if (!unsaved.containsKey(name) && isRemembered(name, fingerprint)) {
            return;
        }
        boolean isNew = !fingerprint.equals(unsaved.put(name, fingerprint));
        if (isNew) {
            log.info("Remembering the SSH host key {} of {}.", fingerprint, login.host());
        }
        try {
            if (directory.isPresent()) {
                store(directory.get(), name, fingerprint);
                unsaved.remove(name);
            }
        } catch (IOException e) {
            if (isNew) {
                log.warn(
                        "SY-1540 Cannot store the SSH host key of {} ({}); this node forgets it when it restarts.",
                        login.host(),
                        e.toString());
            }
        }
    }

    private boolean isRemembered(String name, String fingerprint) {
        try {
            return remembered(name).equals(fingerprint);
        } catch (IOException e) {
            log.debug("Replacing the unreadable host key of {}.", name, e);
            return false;
        }
    }

    private static void store(Path directory, String name, String fingerprint) throws IOException {
        Files.createDirectories(directory);
        // Several drivers share the directory.
        Path temporary =
                directory.resolve(name + ".new" + Thread.currentThread().threadId());
        byte[] content = (fingerprint + "\n").getBytes(ISO_8859_1);
        // Readable for a node that does not run as root, because systole fence-device uses the same files.
        AtomicFile.write(directory.resolve(name), temporary, content, AtomicFile.Durability.DATA);
    }

    private static String name(Login login) {
        return URLEncoder.encode(login.host().toLowerCase(Locale.ROOT), UTF_8) + "_" + login.port();
    }
}
