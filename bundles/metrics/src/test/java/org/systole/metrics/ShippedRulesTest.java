package org.systole.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.state.OutageHistory;

/** The alert rules and the board that are shipped, held against Prometheus' own tool and what a node tells. */
class ShippedRulesTest {
    private static final Path ROOT =
            Path.of("").toAbsolutePath().resolve("../..").normalize();
    private static final Path SHIPPED = ROOT.resolve("distribution/examples/monitoring");

    @TempDir
    Path directory;

    private static Set<String> found(String text, String pattern) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map((MatchResult r) -> r.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static void promtool(String... words) throws IOException, InterruptedException {
        Program.needed("/usr/bin/promtool", "prometheus");
        List<String> all = new java.util.ArrayList<>(List.of("/usr/bin/promtool"));
        all.addAll(List.of(words));
        assertThat(Program.run(Path.of("/dev/null"), all, 0)).doesNotContain("FAILED");
    }

    @Test
    void eachAlertComesWhenItShouldAndNoneFromAHealthyCluster() throws IOException, InterruptedException {
        promtool("check", "config", SHIPPED.resolve("prometheus.yml").toString());
        promtool("test", "rules", SHIPPED.resolve("alerts-test.yml").toString());
    }

    @Test
    void eachAlertIsTestedAndHasItsPlaceInTheManual() throws IOException {
        Set<String> alerts = found(Files.readString(SHIPPED.resolve("alerts.yml")), "- alert: (\\w+)");

        assertThat(alerts).hasSizeGreaterThan(15);
        assertThat(found(Files.readString(SHIPPED.resolve("alerts-test.yml")), "- name: (Systole\\w+)"))
                .isEqualTo(alerts);
        assertThat(found(Files.readString(ROOT.resolve("docs/how-to/monitoring.md")), "(?m)^### (\\w+)$"))
                .isEqualTo(alerts);
    }

    @Test
    void whatTheBoardAsksForIsPromQl() throws IOException, InterruptedException {
        StringBuilder rules = new StringBuilder("groups:\n  - name: board\n    rules:\n");
        int number = 0;
        for (String quoted :
                found(Files.readString(SHIPPED.resolve("grafana.json")), "\"expr\": (\"(?:[^\"\\\\]|\\\\.)*\")")) {
            rules.append("      - {record: panel").append(number++).append(", expr: ");
            rules.append(quoted.replace("$__rate_interval", "1m")).append("}\n");
        }
        assertThat(number).isGreaterThan(10);
        promtool(
                "check",
                "rules",
                Files.writeString(directory.resolve("board.yml"), rules).toString());
    }

    @Test
    void everyMetricTheyNameIsThereFromTheBeginning() throws IOException {
        FakeCluster cluster = new FakeCluster()
                .group("web", "node1")
                .recorded(OutageHistory.from(List.of(FailoversTest.service("web"))));
        Watch watch = new Watch(cluster, Clock.systemUTC());
        watch.refresh();
        Set<String> told = new Scraped(200, "", new String(watch.scrape(Sheet.Format.PROMETHEUS, false)))
                .series().keySet().stream()
                        .map(s -> s.replaceFirst("\\{.*", ""))
                        .collect(Collectors.toSet());
        for (String file : List.of("alerts.yml", "grafana.json", "alerts-test.yml")) {
            assertThat(told)
                    .as(file)
                    .containsAll(found(Files.readString(SHIPPED.resolve(file)), "\\b((?:systole|ha_cluster)_\\w+)\\b"));
        }
        assertThat(told)
                .containsAll(found(
                        Files.readString(ROOT.resolve("docs/how-to/monitoring.md"))
                                .replace("systole_failover_duration_seconds`", ""),
                        "`(systole_\\w+)`"));
    }
}
