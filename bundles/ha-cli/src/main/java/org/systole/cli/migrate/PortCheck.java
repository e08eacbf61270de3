package org.systole.cli.migrate;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.support.CommandLines;
import org.systole.support.DaemonThreads;

/** Runs a {@link PortProbe} on every node, for the networks of an {@code ha.cf}. */
record PortCheck(Installation installation, Consumer<String> obstacles, Consumer<String> notes) {
    void run(String haCf) {
        String port = "694";
        Map<String, StringJoiner> networks = new LinkedHashMap<>();
        for (String line : haCf.lines().toList()) {
            String[] fields = line.strip().split("\\s+", -1);
            if (fields[0].equals("udpport") && fields.length > 1) {
                port = fields[1];
            } else if (fields[0].equals("ucast") && fields.length > 2) {
                networks.computeIfAbsent(fields[1], device -> new StringJoiner(","))
                        .add(fields[2]);
            }
        }
        List<String> addresses =
                networks.values().stream().map(StringJoiner::toString).toList();
        if (addresses.isEmpty()
                || addresses.stream()
                        .anyMatch(network -> network.contains("fe80:")
                                || network.split(",", -1).length
                                        != installation.nodes().size())) {
            notes.accept(
                    "the ports were not tested, because ha.cf has no ucast line with a routable address for every node");
        } else if (installation.nodes().size() > 1 && canLogIn()) {
            probe(Stream.concat(Stream.of(port), addresses.stream())
                    .map(CommandLines::quote)
                    .collect(Collectors.joining(" ")));
        }
    }

    /** The takeover cannot begin without a login, and repeats this check. */
    private boolean canLogIn() {
        try {
            installation.onAllNodes("true");
            return true;
        } catch (MigrationException e) {
            notes.accept("the ports were not tested: " + e.getMessage());
            return false;
        }
    }

    private void probe(String arguments) {
        String script = installation.systoleTool("systole") + " migrate probe-ports " + arguments;
        Map<String, CompletableFuture<NodeShell.Output>> results = new LinkedHashMap<>();
        installation
                .nodes()
                .forEach(node -> results.put(
                        node,
                        CompletableFuture.supplyAsync(
                                        () -> installation.shell().run(node, script, ""),
                                        task -> DaemonThreads.start(task, "port-probe"))
                                .exceptionally(failure -> new NodeShell.Output(
                                        1, "", String.valueOf(failure.getCause().getMessage())))));
        List<String> failed = results.keySet().stream()
                .filter(node -> results.get(node).join().exit() != 0)
                .toList();
        failed.forEach(node -> obstacles.accept("the port test failed on " + node + ": "
                + results.get(node).join().err().strip()));
        if (failed.isEmpty()) {
            results.forEach((node, result) -> result.join()
                    .out()
                    .lines()
                    .forEach(line -> obstacles.accept(
                            node + ": " + line + "; allow it in the firewall, see docs/reference/security.md#ports")));
        }
    }
}
