package org.systole.cli.migrate;

import static org.systole.support.CommandLines.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.legacy.ExitCodeImport;
import org.systole.cib.load.CibFile;

/** Examines the running cluster from this node, and changes nothing. */
final class MigrationCheck {
    /** The warnings of {@code crm_verify} with which a service would not run, or would no longer fail over safely. */
    private static final String BLOCKING =
            "needs-corosync|unsupported-parameter|two-node|failover-no-fencing|shared-outlet|no-fence-device|node-without-fencing";

    private final PacemakerStack pacemaker;
    private final SystoleStack systole;
    private final NodeShell shell;
    private final List<String> obstacles = new ArrayList<>();
    private final List<String> changes = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    MigrationCheck(PacemakerStack pacemaker, SystoleStack systole) {
        this.pacemaker = pacemaker;
        this.systole = systole;
        this.shell = systole.shell;
    }

    MigrationCheck toSystole() {
        Element original = examine(pacemaker);
        Element cib = systole.converted(original);
        ExitCodeImport.apply(original).notes().forEach(note -> notes.add(note.sentence()));
        changes.addAll(systole.installation.quorumDifferences());
        NodeShell.Output settings = local(
                "trial=$(mktemp -d); trap 'rm -r \"$trial\"' EXIT; " + systole.tool("systole")
                        + " configure \"$trial\" --import /etc/corosync --key - >/dev/null; cat "
                        + quote(systole.installation.base().resolve("ha.cf")) + " 2>/dev/null || cat \"$trial\"/ha.cf",
                "0123456789abcdef0123456789abcdef01234567\n");
        settings.err()
                .lines()
                .map(line -> line.replaceFirst("^(note|systole configure): ", ""))
                .filter(line -> !changes.contains(line))
                .forEach((settings.exit() == 0 ? notes : obstacles)::add);
        if (settings.exit() == 0) {
            new PortCheck(systole.installation, obstacles::add, notes::add).run(settings.out());
        }
        NodeShell.Output verdict = local(systole.tool("crm_verify") + " --xml-pipe", Xml.print(CibFile.seed(cib)));
        verdict.err()
                .lines()
                .filter(line -> line.matches(".*(error|warning) \\[.*"))
                .forEach(line -> {
                    boolean fatal = line.matches(".*(error \\[|\\[(" + BLOCKING + ")]).*");
                    (fatal ? obstacles : notes).add(line.substring(line.indexOf('[')));
                });
        checkAgents(cib);
        if (verdict.exit() == 0) {
            new AddressCheck(shell, systole.tool("systole"), changes::add, notes::add)
                    .run(CibEdits.view(cib), pacemaker.status());
            systole.plan(CibEdits.withFenceDevicesStopped(cib))
                    .forEach(action -> changes.add("Systole would do: " + action));
        } else {
            obstacles.add("Systole's crm_verify ended with exit code " + verdict.exit());
        }
        return this;
    }

    MigrationCheck toPacemaker() {
        Element cib = examine(systole);
        obstacles.addAll(Portability.unknownToPacemaker(cib));
        NodeShell.Output verdict = local(
                pacemaker.tool("crm_verify") + " -VV --xml-pipe",
                Xml.print(withoutStartupWarnings(pacemaker.compatible(cib))));
        // Its exit code is the same for warnings and errors.
        if (verdict.err().contains("Warnings found")) {
            verdict.err()
                    .lines()
                    .filter(line -> line.contains("warning: "))
                    .forEach(line -> notes.add("Pacemaker's " + line.substring(line.indexOf("warning: "))));
        } else if (verdict.exit() != 0) {
            obstacles.add(
                    "Pacemaker rejects the configuration: " + verdict.err().strip());
        }
        for (String agent : Portability.agents(cib)) {
            if (local(pacemaker.tool("crm_resource") + " --show-metadata " + quote(agent), "")
                            .exit()
                    != 0) {
                changes.add("Pacemaker has no agent " + agent + " on this node");
            }
        }
        return this;
    }

    /** A CIB without a status has no quorum and only unseen nodes, which says nothing about its configuration. */
    private static Element withoutStartupWarnings(Element cib) {
        return cib.with("have-quorum", "1")
                .replacing(Element.of("status")
                        .withChildren(CibEdits.all(cib, "node")
                                .map(node -> Element.of(
                                        "node_state",
                                        "id",
                                        node.id(),
                                        "uname",
                                        node.attribute("uname", ""),
                                        "in_ccm",
                                        "true",
                                        "crmd",
                                        "online",
                                        "join",
                                        "member",
                                        "expected",
                                        "member"))
                                .toList()));
    }

    private Element examine(ClusterStack source) {
        if (!source.isRunning(shell.self())) {
            throw new MigrationException(
                    source.name() + " is not running on this node; run the command on a node of its cluster");
        }
        Element cib = source.cib();
        source.incomplete().ifPresent(obstacles::add);
        obstacles.addAll(Portability.obstacles(cib));
        source.status()
                .failures()
                .forEach(failure -> changes.add("the failure of " + failure
                        + " would be forgotten; fix its cause, and run: crm_resource --cleanup"));
        return cib;
    }

    private void checkAgents(Element cib) {
        List<String> listed = shell.require(shell.self(), systole.tool("systole") + " agent list")
                .lines()
                .toList();
        Set<String> offered =
                listed.stream().map(line -> line.split("\t", 2)[0]).collect(Collectors.toSet());
        for (String agent : Portability.agents(cib)) {
            boolean available = agent.startsWith("stonith:")
                    ? local(
                                            systole.tool("systole") + " fence-device "
                                                    + quote(agent.substring("stonith:".length())) + " metadata",
                                            "")
                                    .exit()
                            == 0
                    : offered.contains(agent)
                            || local(systole.tool("systole") + " agent describe " + quote(agent), "")
                                            .exit()
                                    == 0;
            if (!available) {
                changes.add("Systole has no agent " + agent + " on this node");
            } else if (listed.stream().anyMatch(line -> line.startsWith(agent + "\tnative"))) {
                notes.add(
                        agent
                                + " is replaced by a built-in agent; see docs/reference/agents.md#differences-from-debians-scripts");
            }
        }
    }

    /** Prints the findings, and throws if they prevent the migration. */
    void report(Consumer<String> out, boolean force) {
        notes.forEach(note -> out.accept("NOTE     " + note));
        changes.forEach(change -> out.accept("CHANGE   " + change));
        obstacles.forEach(obstacle -> out.accept("BLOCKED  " + obstacle));
        if (!obstacles.isEmpty()) {
            throw new MigrationException("the cluster cannot be migrated while it runs; see the BLOCKED lines");
        }
        if (!changes.isEmpty() && !force) {
            throw new MigrationException(
                    "services may be affected; resolve the CHANGE lines (resource-stickiness prevents most moves), or migrate with --force");
        }
    }

    private NodeShell.Output local(String script, String input) {
        return shell.run(shell.self(), script, input);
    }
}
