package org.systole.cli.migrate;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.legacy.LegacyImport;
import org.systole.cib.view.rule.RuleZone;
import org.systole.cli.comparison.NoPlanException;
import org.systole.cli.comparison.PacemakerSimulator;
import org.systole.cli.comparison.Schedulers;
import org.systole.cli.comparison.SimulationOutput;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.SnapshotInput;
import org.systole.support.Booleans;

/** Gives saved inputs to both schedulers, one at a time, and collects the results. */
final class Replay {
    private static final String UNKNOWN_QUORUM = "no corosync.conf with this number of nodes was found, so Corosync's"
            + " quorum settings are unknown; name the file with --corosync-conf";
    private static final String NO_QUORUM = "planned without quorum; a Systole node then executes only stops, demotions"
            + " and the recovery of its own resources";

    private final PacemakerSimulator pacemaker;
    private final ReplayQuorum quorum;
    private final Schedulers schedulers = new Schedulers(this::planIfPossible, ZoneId.systemDefault());
    private final ReplayReport report = new ReplayReport();

    Replay(PacemakerSimulator pacemaker, ReplayQuorum quorum) {
        this.pacemaker = pacemaker;
        this.quorum = quorum;
    }

    ReplayReport report() {
        return report;
    }

    /** Throws only if Pacemaker's program cannot be run, which is not the fault of this file. */
    void add(Path file, String name) throws IOException {
        SavedInput input;
        try {
            input = SavedInput.read(file, name);
        } catch (IOException e) {
            report.skipped(name, e.getMessage());
            return;
        }
        Portability.unsupported(input.cib()).forEach(feature -> report.unsupported(name, feature));
        try {
            compare(input, pacemaker.plan(input.cib()));
        } catch (NoPlanException e) {
            report.skipped(name, e.getMessage());
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void compare(SavedInput input, SimulationOutput theirs) {
        List<ClusterRule> rules = Stream.concat(
                        Stream.of(ClusterRule.values()).filter(rule -> !rule.changesQuorum()),
                        quorumRule(input, theirs).stream())
                .toList();
        report.compared(input.position(), new DifferenceAnalysis(schedulers).compare(input.cib(), rules, theirs));
    }

    private Optional<ClusterRule> quorumRule(SavedInput input, SimulationOutput theirs) {
        boolean hadQuorum = Booleans.isTrue(input.cib().attribute("have-quorum", "false"));
        ClusterSnapshot snapshot;
        try {
            snapshot = ClusterSnapshot.of(new SnapshotInput(
                    LegacyImport.saved(input.cib()),
                    hadQuorum,
                    input.position().time(),
                    RuleZone.of(schedulers.zone())));
        } catch (RuntimeException e) {
            // The scheduler fails in the same way, which is reported as an unexplained difference.
            return Optional.empty();
        }
        if (!quorum.describes(snapshot)) {
            report.note(input.position().name(), UNKNOWN_QUORUM);
        }
        Optional<ClusterRule> rule = quorum.difference(snapshot, hadQuorum);
        if (!hadQuorum
                && rule.isEmpty()
                && theirs.actions().stream().anyMatch(action -> action.matches("(Move|Migrate) .*(?<!blocked)"))) {
            report.note(input.position().name(), NO_QUORUM);
        }
        return rule;
    }

    /** For the variations of an input with which a difference is explained. */
    private Optional<SimulationOutput> planIfPossible(Element cib) {
        try {
            return Optional.of(pacemaker.plan(cib));
        } catch (NoPlanException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
