package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/** Reads the problems of node1 through every interface, each as its severity and code. */
record StatusInterfaces(TestCluster cluster) {
    private static final String CURL = "curl -s -m 10 ";
    private static final String PAIR = "(critical|warning) ([a-z0-9-]+)";

    /** Asserts that all interfaces give the same problems and verdict, and returns the problems. */
    List<String> agreedProblems() {
        Programs.Ended status = cluster.run("node1", "systole status");
        List<String> problems = find(status.output(), "  ! .* \\[" + PAIR, "$1 $2");
        int code = problems.isEmpty() ? 0 : problems.get(0).startsWith("critical") ? 2 : 1;
        String verdict =
                problems.isEmpty() ? "HEALTHY" : problems.contains("critical no-quorum") ? "NO QUORUM" : "DEGRADED";
        String metrics = read(CURL + "127.0.0.1:9664/metrics");
        String health = read(CURL + "-w %{http_code} 127.0.0.1:9664/health/cluster");

        assertThat(Map.of(
                        "diagnose", find(read("systole diagnose"), " \\[" + PAIR + "\\S*]\n  \\S", "$1 $2"),
                        "health", find(health, PAIR, "$1 $2"),
                        "metrics", metrics(metrics),
                        "JMX", jmx(),
                        "console", console(),
                        "plug-in", find(read("cat /var/tmp/problems"), PAIR, "$1 $2")))
                .allSatisfy((name, found) -> assertThat(found)
                        .as("%s beside%n%s", name, status.text())
                        .isEqualTo(problems));
        assertThat(status.output()).contains(verdict);
        assertThat(status.exit()).isEqualTo(Math.min(1, code));
        assertThat(health).startsWith(verdict).endsWith(code == 0 ? "200" : "503");
        assertThat(metrics).contains("\nsystole_health " + code + ".0");
        assertThat(attribute("HealthCode")).contains("\"value\":" + code);
        return problems;
    }

    /** The metrics have a series for every code. */
    List<String> allCodes() {
        return find(read(CURL + "127.0.0.1:9664/metrics"), "systole_problems\\{code=\"([a-z0-9-]+)", "$1");
    }

    private static List<String> metrics(String text) {
        return Pattern.compile("systole_problems\\{code=\"(.*)\",severity=\"(.*)\"} (\\d+)")
                .matcher(text)
                .results()
                .flatMap(series ->
                        Collections.nCopies(Integer.parseInt(series.group(3)), series.group(2) + " " + series.group(1))
                                .stream())
                .sorted()
                .toList();
    }

    private List<String> jmx() {
        return find(
                attribute("ProblemDetails"),
                "\\{(?=[^}]*\"acknowledged\":false)(?=[^}]*\"severity\":\"(\\w+))[^}]*\"code\":\"([a-z0-9-]+)[^}]*",
                "$1 $2");
    }

    private List<String> console() {
        // The stream does not end, so the command waits for its first message only.
        String parts =
                read("bash -c 'grep -m1 -o \\\"problems\\\":.* < <(" + CURL + "-N 127.0.0.1:7630/api/live 2>&1)'");
        assertThat(parts).isNotEmpty();
        return find(
                parts.replace("\"critical\":true", "critical").replace("\"critical\":false", "warning"),
                "\"code\":\"([a-z0-9-]+)\",(\\w+)",
                "$2 $1");
    }

    private String attribute(String name) {
        return read("sed 's/^/user=admin:/' /var/lib/systole/var/admin.password | " + CURL
                + "-K - 127.0.0.1:8778/jolokia/read/org.systole:type=Cluster/" + name);
    }

    private String read(String script) {
        return cluster.run("node1", script).output();
    }

    private static List<String> find(String text, String pattern, String form) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group().replaceFirst(pattern, form))
                .sorted()
                .toList();
    }
}
