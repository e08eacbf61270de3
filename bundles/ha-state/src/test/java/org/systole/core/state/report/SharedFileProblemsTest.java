package org.systole.core.state.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.model.Problem;
import org.systole.core.model.SharedFileReport;

class SharedFileProblemsTest {
    /** Each node is the version of its file, and after a slash that of its server. */
    private static List<Problem> problems(String nodes) {
        return problems(nodes, Optional.empty());
    }

    private static List<Problem> problems(String nodes, Optional<String> stored) {
        SortedMap<String, SharedFileReport> reports = new TreeMap<>();
        for (String node : nodes.split(" ", -1)) {
            int number = reports.size() + 1;
            String[] versions = node.split("/", -1);
            String loaded = versions.length > 1 ? "server" + number + "=" + versions[1] : "";
            reports.put(
                    "node" + number,
                    SharedFileReport.decode("true|" + versions[0] + "|" + loaded + "|systole apply")
                            .orElseThrow());
        }
        return SharedFileProblems.of("/fs.conf", reports, stored);
    }

    @Test
    void oneVersionIsNoProblem() {
        assertThat(problems("a/a a/a a")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    a/a a/a b       | shared-file          | on node3 differs from the version
                    b/a b/a b       | shared-file          | on node1, node2, node3 differs
                    a/a a/a missing | shared-file          | missing or unreadable on node3
                    unknown/a a/a   | shared-file          | missing or unreadable on node1
                    a b b           | shared-file          | node2, node3 with one version; node1 with another
                    a/a a/unknown   | shared-file          | server2 may be running with an earlier version
                    b/b b/a b/a     | shared-file-conflict | server2, server3 with one; server1 with another
                    """)
    void namesWhatDiffers(String nodes, String code, String cause) {
        assertThat(problems(nodes)).singleElement().satisfies(problem -> {
            assertThat(problem.id()).isEqualTo(code + ":/fs.conf");
            assertThat(problem.cause()).contains(cause);
            assertThat(problem.remedy()).endsWith("run: systole apply");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    a/a a/a b       | was edited on node3, which has no effect yet
                    a/a unknown     | cannot be read or replaced on node2
                    a/b a/b a       | running with another version of /fs.conf than the cluster's
                    """)
    void comparesWithTheStoredVersion(String nodes, String cause) {
        assertThat(problems(nodes, Optional.of("a")))
                .singleElement()
                .satisfies(problem -> assertThat(problem.cause()).contains(cause));
    }

    @Test
    void aDamagedReportIsReadConsistentlyOrIgnored() {
        Random random = new Random(1);
        for (int round = 0; round < 1000; round++) {
            StringBuilder text = new StringBuilder("true|a|one=a,two=b|systole | apply");
            text.setCharAt(random.nextInt(text.length()), "|,= x".charAt(random.nextInt(5)));

            SharedFileReport.decode(text.toString())
                    .ifPresent(report ->
                            assertThat(SharedFileReport.decode(report.encode())).hasValue(report));
        }
    }
}
