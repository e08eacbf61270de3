package org.systole.core.node.bootstrap;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.load.CibFile;
import org.systole.cib.load.Loading;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Known;
import org.systole.cib.verify.Verifier;

/** Reads a hand-placed {@code cib.xml}, of any dialect, as the first configuration of a cluster. */
public final class Seeds {
    private Seeds() {}

    /**
     * What a file offers.
     *
     * @param cib the document to begin with; empty if the file is empty or cannot be used
     * @param errors why it cannot be used, a sentence each
     * @param notes what the import changed, and what the operator should know
     */
    public record Seed(Optional<Element> cib, List<String> errors, List<String> notes) {}

    public static Seed read(String source, byte[] bytes) {
        if (bytes.length == 0) {
            return new Seed(Optional.empty(), List.of(), List.of());
        }
        Loading loading;
        try {
            String text = Xml.text(bytes);
            Optional<String> excess = Xml.tooLargeForNode(source, text);
            if (excess.isPresent()) {
                return new Seed(Optional.empty(), List.of(excess.get()), List.of());
            }
            loading = CibFile.load(source, text, Known.NOTHING);
        } catch (IOException e) {
            return new Seed(Optional.empty(), List.of(source + ": " + e.getMessage()), List.of());
        }
        if (loading instanceof Loading.Malformed malformed) {
            return new Seed(
                    Optional.empty(),
                    malformed.problems().stream().map(Object::toString).toList(),
                    List.of());
        }
        Loading.Loaded loaded = (Loading.Loaded) loading;
        List<String> errors = loaded.findings().stream()
                .filter(Seeds::preventsStart)
                .map(Object::toString)
                .toList();
        List<String> notes = Stream.concat(
                        loaded.notes().stream().map(Object::toString),
                        loaded.findings().stream()
                                .filter(f -> !preventsStart(f))
                                .map(Object::toString))
                .toList();
        return new Seed(errors.isEmpty() ? Optional.of(CibFile.seed(loaded.cib())) : Optional.empty(), errors, notes);
    }

    private static boolean preventsStart(Finding finding) {
        return finding.isError() && !Verifier.wasAcceptedByReleases(finding);
    }

    /** The one of the higher version; what cannot be read is none. */
    static Element better(Element best, byte[] text) {
        Optional<Element> candidate = read("cib.xml", text).cib();
        boolean higher = candidate.isPresent()
                && (best.children().isEmpty() || CibVersion.of(candidate.get()).compareTo(CibVersion.of(best)) > 0);
        return higher ? candidate.get() : best;
    }
}
