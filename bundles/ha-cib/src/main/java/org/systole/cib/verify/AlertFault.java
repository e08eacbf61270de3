package org.systole.cib.verify;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.view.Alert;

/** Why a node cannot deliver an alert as configured. Nodes publish these among the agents that they offer. */
public enum AlertFault {
    NO_NOTIFIER(
            "is neither a deployed notifier nor an absolute path",
            "specify the program's absolute path, or copy the notifier's bundle into deploy/"),
    MISSING("is neither a file nor a deployed notifier", "install the program on every node"),
    NOT_EXECUTABLE(
            "cannot be run by hacluster (or by the account 'nobody', if hacluster does not exist)",
            "check the permissions of the program and of its directories"),
    WORLD_WRITABLE(
            "is not run, because users other than root and hacluster can modify it",
            "run chown root and chmod go-w on it"),
    SHADOWED("is not run, because a notifier has the same name and is used instead", "rename the program");

    private final String problem;
    private final String remedy;

    AlertFault(String problem, String remedy) {
        this.problem = problem;
        this.remedy = remedy;
    }

    /** What is wrong with the path, and the remedy. */
    public String describe(String path) {
        return path + " " + problem + "; " + remedy;
    }

    /** What a node publishes for an alert with this fault. It has no white space. */
    public String word(Alert alert) {
        return "systole:alert:" + name().toLowerCase(Locale.ROOT) + ":"
                + alert.id().replaceAll("\\s", "_");
    }

    /** One warning for each fault of each alert, with the nodes that published it. */
    public static List<Finding> findings(
            List<Alert> alerts, SortedMap<NodeId, ? extends Collection<String>> published) {
        List<Finding> findings = new ArrayList<>();
        for (Alert alert : alerts) {
            for (AlertFault fault : values()) {
                List<String> nodes = published.entrySet().stream()
                        .filter(node -> node.getValue().contains(fault.word(alert)))
                        .map(node -> node.getKey().value())
                        .toList();
                if (!nodes.isEmpty()) {
                    findings.add(fault.finding(alert, nodes));
                }
            }
        }
        return findings;
    }

    /**
     * The findings with which events are lost. One node with the notifier is enough, because the others forward to it.
     */
    public static List<Finding> undeliverable(
            List<Alert> alerts, SortedMap<NodeId, ? extends Collection<String>> published) {
        List<Alert> failing = alerts.stream()
                .filter(alert -> {
                    List<Boolean> faults = published.values().stream()
                            .filter(words -> !words.contains("systole:witness"))
                            .map(words -> Stream.of(values())
                                    .anyMatch(fault -> fault != SHADOWED && words.contains(fault.word(alert))))
                            .toList();
                    return alert.path().startsWith("/") ? faults.contains(true) : !faults.contains(false);
                })
                .toList();
        return findings(failing, published);
    }

    private Finding finding(Alert alert, List<String> nodes) {
        return new Finding(
                Finding.Severity.WARNING,
                "alert-cannot-run",
                Element.Location.NONE,
                alert.id(),
                "alert " + alert.id() + " on " + String.join(", ", nodes) + ": " + alert.path() + " " + problem,
                remedy);
    }
}
