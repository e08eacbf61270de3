package org.systole.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.Show;
import org.systole.cib.report.TextReport;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.policy.simulate.Moment;
import org.systole.policy.simulate.SimulateReport;
import org.systole.policy.state.ClusterReports;

/** {@code crm_mon} and {@code crm_simulate} list the same resources in the same states. */
class StatusAgreementTest {
    private static final Instant NOW = Instant.parse("2026-11-01T00:00:00Z");

    private final List<String> disagreements = new ArrayList<>();

    @Test
    void theyAgreeOnTheScenarios() throws IOException {
        for (Path file : files(Path.of("src/test/resources/scenarios"), ".txt")) {
            String given = Files.readString(file).split("----\n", 2)[0];
            // Like Pacemaker's, crm_simulate omits an unmanaged clone that runs only on lost nodes. crm_mon must not.
            if (!file.endsWith("unmanaged-lost-while-promoted.txt")) {
                compare(file.toString(), Scenario.read(given).cluster().cib());
            }
        }
        assertThat(disagreements).isEmpty();
    }

    @Test
    void theyAgreeOnGeneratedClusters() {
        for (int seed = 1; seed <= 50; seed++) {
            compare("seed " + seed, Clusters.random(new Random(seed)).cib());
        }
        assertThat(disagreements).isEmpty();
    }

    @Test
    @EnabledIfSystemProperty(named = "scheduler.cases", matches = ".+")
    void theyAgreeOnTheReferenceCases() throws IOException, Xml.Malformed {
        for (Path file : files(Path.of(System.getProperty("scheduler.cases"), "xml"), ".xml")) {
            compare(file.toString(), Xml.parse(file.toString(), Files.readString(file)));
        }
        assertThat(disagreements).isEmpty();
    }

    private static List<Path> files(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> all = files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
            assertThat(all).isNotEmpty();
            return all;
        }
    }

    private void compare(String name, Element cib) {
        Moment moment = Moment.of(cib, NOW);
        ClusterReport report = ClusterReports.of(
                cib, ClusterReport.Surroundings.NONE, new EvaluationTime(moment.now(), moment.zone()));
        List<String> monitor =
                resources(TextReport.of(report, new Show(Set.of(Show.Part.INACTIVE), NOW, ZoneOffset.UTC)));
        List<String> simulation = resources(SimulateReport.of(cib, NOW).text(Set.of()));
        if (!monitor.equals(simulation)) {
            disagreements.add(name + "\ncrm_mon: " + monitor + "\ncrm_simulate: " + simulation + "\n");
        }
    }

    /** One text per top-level resource, without the differences in order and wording between the two programs. */
    private static List<String> resources(String text) {
        assertThat(text).contains("Full List of Resources:");
        String section = text.split("Full List of Resources:", 2)[1].split("\n\n", 2)[0];
        return Stream.of(("\n" + section.stripTrailing().stripIndent()).split("\n\\* ", -1))
                .map(resource -> resource.strip().toLowerCase(Locale.ROOT).replace("maintenance", "unmanaged"))
                .map(resource -> resource.replace("(ocf:bundle)", "(bundle)"))
                .filter(resource -> !resource.isEmpty() && !resource.equals("no resources"))
                .sorted()
                .toList();
    }
}
