package org.systole.core.transport.encryption;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.core.settings.KeyRing;

/**
 * What a node says of its keys to the other members. On the wire: {@code SENDING AUTH}, then one line {@code NUMBER
 * FINGERPRINT} for each key of its {@code authkeys}.
 *
 * @param sending the key it seals with
 * @param auth the key that its file wants it to seal with
 * @param listed fingerprints of the keys in its file, by number
 */
record KeyReport(int sending, int auth, SortedMap<Integer, String> listed) {
    private static final Pattern FORM =
            Pattern.compile("([0-9]{1,2}) ([0-9]{1,2})\n((?:[0-9]{1,2} [0-9a-f]{16}\n){1,15})");

    KeyReport {
        listed = Collections.unmodifiableSortedMap(new TreeMap<>(listed));
    }

    byte[] encode() {
        StringBuilder text = new StringBuilder(sending + " " + auth + "\n");
        listed.forEach((number, print) -> text.append(number + " " + print + "\n"));
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Empty for what is no report. */
    static Optional<KeyReport> parse(byte[] bytes) {
        Matcher form = FORM.matcher(new String(bytes, StandardCharsets.US_ASCII));
        if (!form.matches()) {
            return Optional.empty();
        }
        SortedMap<Integer, String> listed = new TreeMap<>();
        form.group(3).lines().forEach(line -> {
            String[] words = line.split(" ");
            listed.put(Integer.parseInt(words[0]), words[1]);
        });
        return Optional.of(new KeyReport(Integer.parseInt(form.group(1)), Integer.parseInt(form.group(2)), listed));
    }

    /** Whether that node will go on opening what is sealed with this key of a ring. */
    boolean opens(KeyRing ring, int number) {
        return ring.fingerprints().get(number).equals(listed.get(number));
    }

    /** Whether both nodes' files say the same. */
    boolean agrees(KeyReport other) {
        return auth == other.auth && listed.equals(other.listed);
    }
}
