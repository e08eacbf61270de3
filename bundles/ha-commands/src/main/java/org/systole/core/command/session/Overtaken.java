package org.systole.core.command.session;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.change.Alterations;
import org.systole.cib.report.Show;
import org.systole.core.command.ConfigurationVersions.Version;

/** Says to whoever comes second who has changed the same object meanwhile. */
final class Overtaken {
    private static final Pattern ID = Pattern.compile("@id=(?:'([^']*)'|\"([^\"]*)\")");

    private Overtaken() {}

    /** A sentence, with a blank before it; empty where the change was no patch, or nobody is known. */
    static String by(List<Version> versions, CibRequest request, Element cib, Show show) {
        Set<String> wanted = request.payload().stream()
                .flatMap(Element::descendants)
                .filter(e -> e.name().equals("change"))
                .flatMap(e -> ID.matcher(e.attribute("path", "")).results())
                .map(Overtaken::id)
                .flatMap(id -> Stream.of(id, Alterations.nameOfNode(cib, id)))
                .collect(Collectors.toSet());
        for (int i = versions.size() - 1; i >= 0; i--) {
            Version version = versions.get(i);
            if (version.objects().stream().anyMatch(o -> wanted.contains(o.substring(o.indexOf(' ') + 1)))) {
                return " " + version.whatInBrief() + " was changed by " + version.user() + " with " + version.client()
                        + " at " + show.time(version.at())
                        + (version.reason().isEmpty() ? "" : " (" + version.reasonInOneLine() + ")")
                        + "; this change is by "
                        + request.user() + ".";
            }
        }
        return "";
    }

    private static String id(MatchResult found) {
        return found.group(1) == null ? found.group(2) : found.group(1);
    }
}
