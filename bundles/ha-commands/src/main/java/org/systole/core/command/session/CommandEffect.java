package org.systole.core.command.session;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.cib.Element;
import org.systole.cib.change.Alterations;
import org.systole.cib.patch.CibPatch;
import org.systole.core.command.ExitCode;

/**
 * What one run of a command does, as lines without secrets. The digest of a dry run's effect is its preview token.
 * {@link Session#submit} announces each request; a command that acts in another way announces that itself.
 */
public final class CommandEffect {
    private static final int TOKEN_BYTES = 8;

    private final List<List<String>> parts = new ArrayList<>();
    private final Map<String, String> standIns = new LinkedHashMap<>();
    private Optional<CommandEffect> expected;

    /** @param expected the effect of a dry run, with whose first part this run must begin */
    CommandEffect(Optional<CommandEffect> expected) {
        this.expected = expected;
    }

    /** The lines for a change of the configuration, with the content of what it deletes and with changes of order. */
    public static List<String> of(Element before, Element after) {
        List<String> lines = new ArrayList<>(Alterations.lines(before, after));
        lines.addAll(Alterations.lines(after, before));
        CibPatch.changes(before, after)
                .children("change")
                .filter(change -> change.attribute("operation", "").equals("move"))
                .forEach(change -> lines.add("move " + change.attribute("path", "")));
        return lines;
    }

    /** Declares that a text in later lines differs between runs, such as a time, and what it stands for. */
    public void substitute(String text, String standIn) {
        standIns.put(text, standIn);
    }

    /**
     * Adds what the command is about to do. Call it with and without {@code --dry-run}, before anything is changed.
     *
     * @throws Refusal if the state has changed since the comparison with {@code --expect}, so that the lines differ
     */
    public void announce(List<String> lines) throws Refusal {
        List<String> part = new ArrayList<>(lines);
        standIns.forEach((text, standIn) -> part.replaceAll(line -> line.replace(text, standIn)));
        if (expected.isPresent() && expected.get().parts.indexOf(part) != 0) {
            throw differs();
        }
        expected = Optional.empty();
        parts.add(part);
    }

    /** Whether the next announcement is compared. Later ones depend on what the cluster has made of the first. */
    boolean comparesNext() {
        return expected.isPresent();
    }

    static Refusal differs() {
        return new Refusal(
                ExitCode.PREVIEW_DIFFERS,
                "Nothing was changed, because the effect now differs from the expected preview. Check the new"
                        + " preview.");
    }

    String token() {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (List<String> part : parts) {
                part.forEach(line -> digest.update((line.length() + ":" + line).getBytes(StandardCharsets.UTF_8)));
                digest.update((byte) 0);
            }
            return HexFormat.of().formatHex(digest.digest(), 0, TOKEN_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }
}
