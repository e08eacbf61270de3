package org.systole.core.settings;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.text.FileText;
import org.systole.support.CommandLines;
import org.systole.support.InputLimit;

/**
 * Reads {@code authkeys}, in Heartbeat's notation: {@code auth N}, then one line {@code N METHOD KEY} per key. The
 * method only says how the key was made: Systole derives its own keys from the text. Messages never show a key.
 */
public final class AuthKeys {
    static final String VOTER_WITH_WORKER_KEY =
            "this is the workers' key, but a voter needs the cluster key; copy authkeys from another voter";

    private static final int MOST_KEYS = 15;

    private static final Set<PosixFilePermission> OTHERS = EnumSet.complementOf(EnumSet.of(
            PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE, PosixFilePermission.OWNER_EXECUTE));

    private final String file;
    private final List<String> problems = new ArrayList<>();
    private final SortedMap<Integer, byte[]> keys = new TreeMap<>();
    private final SortedMap<Integer, byte[]> inUse;
    private int active;
    private int workerKeys;
    private String where = "";

    private AuthKeys(String file, Optional<KeyRing> inUse) {
        this.file = file;
        this.inUse = inUse.map(KeyRing::keys).orElseGet(TreeMap::new);
    }

    /** Reads the file, which nobody but its owner may be able to read. */
    public static KeyRing read(Path path) throws BadSettings {
        return read(path, Optional.empty());
    }

    /**
     * Reads the file again while a node runs.
     *
     * @param inUse keys that messages are still opened with; none may have another text under its number
     */
    public static KeyRing readAgain(Path path, KeyRing inUse) throws BadSettings {
        return read(path, Optional.of(inUse));
    }

    private static KeyRing read(Path path, Optional<KeyRing> inUse) throws BadSettings {
        try {
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(path);
            if (mode.stream().anyMatch(OTHERS::contains)) {
                throw new BadSettings(path + " has mode " + PosixFilePermissions.toString(mode)
                        + ", so other users could read the cluster key; run: chmod 600 " + CommandLines.quote(path));
            }
            return parse(path.toString(), text(path).lines().toList(), inUse);
        } catch (NoSuchFileException e) {
            throw new BadSettings(
                    path
                            + " does not exist; copy it from another node, with mode 600, or create it with: systole configure");
        } catch (AccessDeniedException e) {
            throw new BadSettings("no permission to read " + path + "; run this as root");
        } catch (IOException e) {
            throw new BadSettings(path + " cannot be read: " + e.getMessage());
        }
    }

    /** What is in the file, a letter for each byte: a key is the same whatever its letters mean. */
    static String text(Path path) throws IOException {
        return new String(FileText.plain(InputLimit.SECRET.read(path)), StandardCharsets.ISO_8859_1);
    }

    /**
     * Reads the lines of a file.
     *
     * @param file its name, for messages
     */
    public static KeyRing parse(String file, List<String> lines) throws BadSettings {
        return parse(file, lines, Optional.empty());
    }

    private static KeyRing parse(String file, List<String> lines, Optional<KeyRing> inUse) throws BadSettings {
        AuthKeys reader = new AuthKeys(file, inUse);
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (!line.isEmpty() && !line.startsWith("#")) {
                reader.where = file + ":" + (i + 1) + ": ";
                reader.line(line.split("\\s+", 3));
            }
        }
        return reader.end();
    }

    private void line(String[] words) {
        if (words[0].equalsIgnoreCase("auth")) {
            if (active > 0) {
                problem("duplicate auth line; keep only one");
            } else if (words.length < 2 || number(words[1]) == 0) {
                problem("auth takes the number of the key to send with, 1 to " + MOST_KEYS);
            } else {
                active = number(words[1]);
            }
        } else {
            key(words);
        }
    }

    private void key(String[] words) {
        int number = number(words[0]);
        if (number == 0) {
            problem("expected 'auth N' or 'N METHOD KEY' with N from 1 to " + MOST_KEYS);
        } else if (keys.containsKey(number)) {
            problem("key " + number + " is defined twice; give each key its own number");
        } else if (words.length > 1 && words[1].equalsIgnoreCase("crc")) {
            problem("crc provides no authentication: anyone could take over the cluster; write: " + number
                    + " sha1 KEY, with a key of at least 20 random characters");
        } else if (words.length > 1 && words[1].equalsIgnoreCase(WorkerKey.METHOD)) {
            workerKey(number, words.length < 3 ? "" : words[2]);
        } else if (words.length < 2 || !words[1].matches("(?i)md5|sha1")) {
            problem("key " + number + " has an unknown method; use sha1 or md5");
        } else if (words.length < 3) {
            problem("key " + number + " is empty; write: " + number + " " + words[1] + " KEY");
        } else {
            byte[] key = words[2].getBytes(StandardCharsets.ISO_8859_1);
            if (!Arrays.equals(key, inUse.getOrDefault(number, key))) {
                problem("key " + number + " differs from the key " + number
                        + " in use, so the nodes could not communicate; give the new key its own number");
            }
            keys.put(number, key);
        }
    }

    private void workerKey(int number, String text) {
        if (!inUse.isEmpty()) {
            problem(VOTER_WITH_WORKER_KEY);
        } else if (WorkerKey.isValid(text)) {
            keys.put(number, text.getBytes(StandardCharsets.US_ASCII));
            workerKeys++;
        } else {
            problem("the workers' key " + number
                    + " is damaged; replace the file with the output of: systole worker key");
        }
    }

    private static int number(String text) {
        int number = text.matches("\\d{1,2}") ? Integer.parseInt(text) : 0;
        return number <= MOST_KEYS ? number : 0;
    }

    private void problem(String sentence) {
        problems.add(where + sentence);
    }

    private KeyRing end() throws BadSettings {
        where = file + ": ";
        if (problems.isEmpty() && active == 0) {
            problem("no auth line selects the key to send with; add: auth 1");
        }
        if (problems.isEmpty() && !keys.containsKey(active)) {
            problem("auth " + active + " refers to an undefined key; keys in the file: " + keys.keySet()
                    + "; add a line '" + active + " sha1 KEY' or change the auth line");
        }
        if (workerKeys > 0 && workerKeys < keys.size()) {
            problem("it has both a cluster key and a workers' key; replace it with the output of: systole worker key");
        }
        if (!problems.isEmpty()) {
            throw new BadSettings(problems);
        }
        return new KeyRing(active, keys, workerKeys > 0);
    }
}
