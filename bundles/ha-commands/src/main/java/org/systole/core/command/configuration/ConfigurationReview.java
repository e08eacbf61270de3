package org.systole.core.command.configuration;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.Alterations;
import org.systole.cib.change.ThreeWayMerge;
import org.systole.cib.load.CibFile;
import org.systole.cib.load.Loading;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.verify.Finding.Severity;
import org.systole.cib.verify.Known;
import org.systole.cib.verify.Secrets;
import org.systole.cib.verify.Verifier;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ConfigurationVersions.Version;
import org.systole.core.command.check.AgentCheck;
import org.systole.core.command.check.Mistakes;
import org.systole.core.command.check.ProposedChange;
import org.systole.core.command.session.ChangeReview;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.verification.Verification;
import org.systole.core.console.Insight.Change;
import org.systole.core.console.Insight.Finding;
import org.systole.core.console.Insight.Review;
import org.systole.core.console.Insight.Text;

/**
 * The configuration for somebody who is editing it: as text, with its past, and what {@code crm_verify} and {@code
 * systole apply --since V --prune} would say of the text as it stands.
 */
public final class ConfigurationReview {
    /** Where findings about the text are. */
    private static final String TEXT = "the text";

    private static final String CONFLICT = "conflict";

    private final ClusterAccess cluster;
    private volatile Base base = new Base("", Element.of("configuration"));

    /** The version that somebody edits; it is asked for again at each pause of his. */
    private record Base(String version, Element configuration) {}

    public ConfigurationReview(ClusterAccess cluster) {
        this.cluster = cluster;
    }

    /** See {@link org.systole.core.console.Insight#configuration}. */
    public Text text() {
        Element cib = cluster.snapshot().cib();
        return new Text(ConfigurationHistory.name(CibVersion.of(cib)), Xml.print(cib.childOrEmpty("configuration")));
    }

    /** See {@link org.systole.core.console.Insight#changes}. */
    public List<Change> changes() {
        return cluster.versions().all().stream()
                .sorted(Comparator.comparing(Version::version).reversed())
                .map(v -> new Change(
                        ConfigurationHistory.name(v.version()),
                        v.at(),
                        v.user(),
                        v.client(),
                        v.reason(),
                        v.whatInBrief()))
                .toList();
    }

    /** See {@link org.systole.core.console.Insight#review}. */
    public Review review(String since, String xml) {
        Loading loading = CibFile.load(TEXT, xml, Known.NOTHING);
        if (loading instanceof Loading.Malformed malformed) {
            List<Finding> mistakes = malformed.problems().stream()
                    .map(p -> new Finding(
                            p.location().line(), p.location().column(), true, "not-well-formed", p.sentence(), ""))
                    .toList();
            return new Review(mistakes, List.of());
        }
        try {
            Snapshot snapshot = cluster.snapshot();
            Element made = base(since);
            Element given = Apply.configuration(TEXT, ((Loading.Loaded) loading).cib());
            // The status of a large cluster is fifty times as long, and does not matter here.
            Element now = snapshot.cib().replacing(Element.of("status"));
            Element before = now.replacing(made);
            Element after = now.replacing(Apply.wanted(made, given, true));
            boolean alone = made.equals(now.childOrEmpty("configuration"));
            List<Finding> findings = new ArrayList<>(alone ? List.of() : conflicts(now, before, after));
            findings.addAll(found(snapshot, after));
            Mistakes.inNames(new ProposedChange(before, after), cluster, snapshot).stream()
                    .filter(ChangeReview.Policy.FILE::refuses)
                    .forEach(mistake -> replace(findings, mistake));
            return new Review(findings, Alterations.lines(before, after));
        } catch (Refusal e) {
            return new Review(List.of(error("unusable", e.getMessage())), List.of());
        }
    }

    /** What {@code apply} refuses is an error, also where the verifier only warns of it. */
    private static void replace(List<Finding> findings, org.systole.cib.verify.Finding mistake) {
        Element.Location at = mistake.location();
        findings.removeIf(other -> (!other.error() || other.code().equals(mistake.code()))
                && other.line() == at.line()
                && other.column() == at.column());
        findings.add(new Finding(at.line(), at.column(), true, mistake.code(), mistake.sentence(), mistake.fix()));
    }

    private Element base(String version) throws Refusal {
        Base last = base;
        if (!last.version().equals(version)) {
            last = new Base(version, ConfigurationHistory.configuration(cluster.versions(), version));
            base = last;
        }
        return last.configuration();
    }

    private static Finding error(String code, String sentence) {
        return new Finding(0, 0, true, code, sentence, "");
    }

    /** What keeps the text from being applied after the changes that somebody else has made meanwhile. */
    private static List<Finding> conflicts(Element now, Element before, Element after) {
        CibPatch.Application merged;
        try {
            merged = CibPatch.applyToObjects(now, CibPatch.changes(before, Secrets.restored(before, after)));
        } catch (IllegalArgumentException e) {
            return List.of(error("unusable", e.getMessage()));
        }
        return switch (merged) {
            case CibPatch.Application.Refused refused -> List.of(error(CONFLICT, refused.sentence()));
            case CibPatch.Application.Applied applied -> {
                var own = Verifier.addedBy(before, after);
                yield Verifier.addedBy(now, applied.document()).stream()
                        .filter(finding -> finding.isError() && own.stream().noneMatch(finding::sameAs))
                        .map(finding -> error(CONFLICT, "after a concurrent update, " + finding.sentence()))
                        .toList();
            }
        };
    }

    /** See {@link org.systole.core.console.Insight#rebase}. */
    public Text rebase(String since, String xml) {
        if (!(CibFile.load(TEXT, xml, Known.NOTHING) instanceof Loading.Loaded loaded)) {
            throw new IllegalArgumentException("The text is not well-formed XML; correct that first.");
        }
        try {
            Element made = base(since);
            Element draft = Apply.wanted(made, Apply.configuration(TEXT, loaded.cib()), true);
            Element cib = cluster.snapshot().cib();
            return new Text(
                    ConfigurationHistory.name(CibVersion.of(cib)),
                    Xml.print(ThreeWayMerge.of(made, draft, cib.childOrEmpty("configuration"))));
        } catch (Refusal e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private List<Finding> found(Snapshot now, Element after) {
        List<org.systole.cib.verify.Finding> all = new ArrayList<>(Verifier.verify(after, Verification.known(now)));
        all.addAll(AgentCheck.verify(after, cluster, now));
        return all.stream()
                .filter(f -> f.severity() != Severity.INFO)
                .map(f -> {
                    boolean here = f.location().source().equals(TEXT);
                    return new Finding(
                            here ? f.location().line() : 0,
                            here ? f.location().column() : 0,
                            f.isError(),
                            f.code(),
                            f.sentence(),
                            f.fix());
                })
                .toList();
    }
}
