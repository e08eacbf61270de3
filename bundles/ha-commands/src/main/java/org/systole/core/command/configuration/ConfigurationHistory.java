package org.systole.core.command.configuration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.cib.CibRequest;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.Alterations;
import org.systole.cib.change.ForeignNodes;
import org.systole.cib.change.NodeRetention;
import org.systole.cib.change.SettingRetention;
import org.systole.cib.change.SettingRetention.Source;
import org.systole.cib.report.Show;
import org.systole.core.command.ConfigurationVersions;
import org.systole.core.command.ConfigurationVersions.Version;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.ConfigurationEdit;
import org.systole.core.command.session.ChangeReview;
import org.systole.core.command.session.Columns;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.secret.RollbackSecrets;

/** {@code systole config}: the versions the configuration has had, and the way back to one. */
public final class ConfigurationHistory {
    private static final int SHOWN = 60;

    private final Session session;
    private final List<Version> versions;

    public ConfigurationHistory(Session session) {
        this.session = session;
        this.versions = session.cluster().versions().all();
    }

    public ExitCode list() {
        int first = session.words().has("all") ? 0 : Math.max(0, versions.size() - SHOWN);
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("VERSION", "WHEN", "WHO", "WITH", "WHAT", "WHY"));
        data(versions.subList(first, versions.size()));
        versions.subList(first, versions.size()).forEach(v -> rows.add(row(v)));
        session.print(Columns.of(rows));
        return ExitCode.OK;
    }

    private void data(List<Version> shown) {
        session.data(
                "versions",
                shown,
                "version time user client changes reason",
                v -> List.of(name(v.version()), v.at(), v.user(), v.client(), v.what(), v.reason()));
    }

    private List<String> row(Version v) {
        Show show = session.show();
        String what = v.what().isEmpty() ? "(the previous version is not stored on this node)" : v.whatInBrief();
        return List.of(name(v.version()), show.time(v.at()), v.user(), v.client(), what, v.reasonInOneLine());
    }

    /** The last part of a version counts changes of the status and says nothing here. */
    public static String name(CibVersion version) {
        return version.adminEpoch() + "." + version.epoch();
    }

    public ExitCode show() throws Refusal, UsageError {
        String xml = Xml.print(configuration(2));
        session.print(xml);
        session.data("xml", xml);
        return ExitCode.OK;
    }

    public ExitCode difference() throws Refusal, UsageError {
        Element before = Element.of("cib").and(configuration(2));
        boolean toNow = session.words().operands().size() < 4;
        Element after = toNow ? session.cib() : Element.of("cib").and(configuration(3));
        List<String> lines = Alterations.lines(before, after);
        lines.forEach(session::println);
        session.data("difference", lines);
        if (lines.isEmpty()) {
            session.println("There is no difference.");
        }
        return ExitCode.OK;
    }

    public ExitCode rollback() throws Refusal, UsageError {
        Element current = session.cib().childOrEmpty("configuration");
        Element wanted = restorable(session, configuration(2));
        CibVersion earlier = version(versions, session.words().operand(2, "the version"));
        restoreSecrets(earlier, wanted);
        Optional<ConfigurationEdit.Approved> change =
                ConfigurationEdit.prepare(session, ChangeReview.Policy.EARLIER_VERSION, current, wanted);
        if (change.isPresent()) {
            change.get().submitAsRollback(name(earlier));
        }
        return ExitCode.OK;
    }

    private void restoreSecrets(CibVersion earlier, Element wanted) throws Refusal {
        RollbackSecrets secrets = new RollbackSecrets(session.snapshot().secrets(), earlier, wanted);
        boolean knowsSecrets = session.snapshot()
                .missingSecrets(session.cib(), KeptSecrets.NONE)
                .isPresent();
        if (secrets.isEmpty() || !knowsSecrets || !session.cluster().storesSecretsWithChanges()) {
            return;
        }
        ConfigurationVersions stored = session.cluster().versions();
        versions.stream()
                .map(Version::version)
                .filter(version -> version.compareTo(earlier) > 0)
                .forEach(later -> stored.configuration(later).ifPresent(found -> secrets.advance(later, found)));
        secrets.advance(CibVersion.of(session.cib()), session.cib().childOrEmpty("configuration"));
        Optional<KeptSecrets.Key> conflict = secrets.conflict();
        if (conflict.isPresent()) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed: the current " + conflict.get().owner()
                            + " is another object than that of version " + name(earlier)
                            + ", and one would get the other's secret "
                            + conflict.get().name() + ". Delete or rename the current one, and repeat the rollback.");
        }
        session.secrets().addAll(secrets.values());
    }

    /** An earlier {@code <configuration>} with the current nodes, and the settings that no user wrote. Prints those. */
    static Element restorable(Session session, Element earlier) {
        Element current = session.cib().childOrEmpty("configuration");
        SettingRetention retention =
                new SettingRetention(current, ForeignNodes.withPresentNodes(earlier, current), Source.HISTORY);
        retention.summary().ifPresent(session::println);
        Element cib = session.cib();
        CibRequest replacement = new CibRequest(
                CibRequest.Operation.REPLACE, "", Optional.of(cib.replacing(retention.configuration())), "", "", "");
        // The cluster would put back the nodes that have joined since, so the preview must have them too.
        return new NodeRetention(cib, replacement, NodeRetention.membersIn(cib))
                .request()
                .payload()
                .orElseThrow()
                .childOrEmpty("configuration");
    }

    /** Who changed an object last, then who did before, newest first. */
    public ExitCode blame() throws Refusal, UsageError {
        String id = session.words().operand(2, "the id of an object");
        String node = "node " + Alterations.nameOfNode(session.cib(), id);
        List<Version> rows = new ArrayList<>();
        for (int i = versions.size() - 1; i >= 0; i--) {
            Version version = versions.get(i);
            boolean named = version.objects().stream().anyMatch(o -> o.endsWith(" " + id) || o.equals(node));
            if (named) {
                rows.add(version);
            }
        }
        if (rows.isEmpty()) {
            boolean there = session.cib()
                    .descendants()
                    .anyMatch(e -> e.id().equals(id) || e.attribute("uname", "").equals(id));
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    there
                            ? "'" + id + "' was not changed in any version stored on this node."
                            : "There is no object '" + id + "' in the configuration or in this node's history.");
        }
        data(rows);
        session.print(Columns.of(rows.stream().map(this::row).toList()));
        return ExitCode.OK;
    }

    private Element configuration(int operand) throws Refusal, UsageError {
        return configuration(session.cluster().versions(), session.words().operand(operand, "the version"));
    }

    /**
     * The {@code <configuration>} of a version.
     *
     * @param given as the history names it, or with the third number that {@code cibadmin -Q} shows beside it
     */
    static Element configuration(ConfigurationVersions versions, String given) throws Refusal {
        CibVersion version = version(versions.all(), given);
        return versions.configuration(version)
                .orElseThrow(() -> new Refusal(
                        ExitCode.NO_SUCH_OBJECT, "Version " + name(version) + " cannot be read on this node."));
    }

    private static CibVersion version(List<Version> all, String given) throws Refusal {
        return all.stream()
                .map(Version::version)
                .filter(v ->
                        given.equals(name(v)) || given.startsWith(name(v) + ".") && given.matches("\\d+\\.\\d+\\.\\d+"))
                .findFirst()
                .orElseThrow(() -> new Refusal(ExitCode.NO_SUCH_OBJECT, unknown(all, given)));
    }

    private static String unknown(List<Version> all, String given) {
        String lacking = "This node has no version '" + given + "'";
        if (all.isEmpty()) {
            return lacking + "; it has no stored versions.";
        }
        List<String> ranges = ranges(all.stream().map(Version::version).toList());
        return lacking + "; it has versions " + String.join(", ", ranges) + ", see systole config history."
                + (ranges.size() > 1
                        ? " A change that alters nothing stores no version, and a node that was absent may lack some."
                        : "");
    }

    /** Each run of consecutive versions, in words. */
    private static List<String> ranges(List<CibVersion> ascending) {
        List<String> ranges = new ArrayList<>();
        int first = 0;
        for (int i = 0; i < ascending.size(); i++) {
            CibVersion last = ascending.get(i);
            if (i + 1 == ascending.size()
                    || ascending.get(i + 1).adminEpoch() != last.adminEpoch()
                    || ascending.get(i + 1).epoch() != last.epoch() + 1) {
                ranges.add(name(ascending.get(first)) + (first == i ? "" : " to " + name(last)));
                first = i + 1;
            }
        }
        return ranges;
    }
}
