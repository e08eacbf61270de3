package org.systole.itests.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.cib.settings.Setting;
import org.systole.testbed.story.Workspace;

/**
 * A script of configurations and events; docs/internals/testing.md describes the syntax.
 *
 * @param nodes the nodes that run at the beginning
 * @param settings the rows of the table of settings that it configures
 */
record Scenario(String name, List<String> nodes, List<Step> steps, Set<Setting> settings) {
    /** Commands of which only the last one is an event for the cluster, and the calls that must follow. */
    record Step(List<String> commands, List<Expectation> expectations) {}

    static Path resources() {
        return Workspace.find().root().resolve("itests/src/test/resources/org/systole/itests/conformance");
    }

    static List<Scenario> all() throws IOException {
        List<Scenario> all = new ArrayList<>();
        try (Stream<Path> files = Files.list(resources().resolve("scenarios"))) {
            for (Path file : files.sorted().toList()) {
                Stream.of(Files.readString(file).split("(?m)^scenario ", -1))
                        .skip(1)
                        .map(Scenario::parse)
                        .forEach(all::add);
            }
        }
        return all;
    }

    /** The first line is the name. */
    static Scenario parse(String text) {
        List<String> lines = text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        List<String> nodes = List.of("node1", "node2", "node3");
        CibBuilder cib = new CibBuilder();
        List<Step> steps = new ArrayList<>();
        List<String> commands = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] words = line.split(" ", 2);
            switch (words[0]) {
                case "nodes" -> nodes = List.of(words[1].split(" ", -1));
                case "inject", "active" -> commands.add(line);
                case "apply", "run", "fail", "observe", "start", "shutdown", "power-off", "isolate" -> {
                    commands.add(line.equals("apply") ? "apply " + cib.xml() : line);
                    steps.add(new Step(List.copyOf(commands), new ArrayList<>()));
                    commands.clear();
                }
                case "expect" -> steps.get(steps.size() - 1).expectations().add(new Expectation(words[1]));
                default -> cib.add(line);
            }
        }
        return new Scenario(lines.get(0), nodes, steps, cib.settings());
    }
}
