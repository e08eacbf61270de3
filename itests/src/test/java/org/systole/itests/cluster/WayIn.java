package org.systole.itests.cluster;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.systole.itests.fixture.TestCluster;
import org.systole.support.CommandLines;
import org.systole.support.Json;
import org.systole.testbed.Programs;

/** The interfaces through which an administrator changes the configuration, each used by a real client. */
enum WayIn {
    COMMAND,
    BATCH,
    YAML,
    JOLOKIA_COMMAND,
    JOLOKIA_YAML,
    CONSOLE;

    private static final String INPUT = "/var/tmp/input";
    private static final String PASSWORD = "/var/lib/systole/var/admin.password";
    private static final String CONSOLE_CURL =
            "curl -s -m 60 -b /var/tmp/jar -c /var/tmp/jar -H 'Origin: http://127.0.0.1:7630' http://127.0.0.1:7630/api/";

    /** The exit code of the command behind the interface, and all that the user is told. */
    record Verdict(int exit, String text) {}

    /** Must precede the use of the console on a node. The console starts later than the cluster. */
    static void logIn(TestCluster cluster, String node) {
        String login = "tr -d '\\n' < " + PASSWORD + " | " + CONSOLE_CURL + "login -f --data-urlencode password@-";
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> cluster.require(node, "test -s " + PASSWORD + " && " + login));
        cluster.require(
                node,
                CONSOLE_CURL + "session | sed 's/.*\"token\":\"\\([^\"]*\\).*/X-Systole-Token: \\1/' > /var/tmp/token");
    }

    /** The console's forms cannot force a change, but a line of its batch can. */
    Verdict send(TestCluster cluster, String node, MistakenChange change, boolean force, boolean dryRun)
            throws IOException {
        String forced = force ? " --force" : "";
        String options = forced + (dryRun ? " --dry-run" : "");
        String apply = "systole apply -f - --yes" + options;
        return switch (this) {
            case COMMAND -> shell(cluster, node, "systole " + change.command() + options, "");
            case BATCH -> shell(cluster, node, "systole batch" + options, change.command() + "\n");
            case YAML -> shell(cluster, node, apply, change.yaml());
            case JOLOKIA_COMMAND -> jolokia(cluster, node, "systole " + change.command() + options, "");
            case JOLOKIA_YAML -> jolokia(cluster, node, apply, change.yaml());
            case CONSOLE -> {
                List<String> words = CommandLines.split(change.command() + forced);
                String form = IntStream.range(0, words.size())
                        .mapToObj(i -> "0." + i + "=" + URLEncoder.encode(words.get(i), StandardCharsets.UTF_8))
                        .collect(Collectors.joining("&", dryRun ? "batch=yes&preview=yes&" : "batch=yes&", ""));
                String request = CONSOLE_CURL + "command -H @/var/tmp/token --data-binary @-";
                yield parse(shell(cluster, node, request, form), "\"status\": ?\\{[^}]*?\"code\": ?(\\d+)");
            }
        };
    }

    static Verdict shell(TestCluster cluster, String node, String command, String input) throws IOException {
        Files.writeString(cluster.bed().inside(node, INPUT), input);
        Programs.Ended ended = cluster.run(node, command + " < " + INPUT);
        return new Verdict(ended.exit(), ended.text());
    }

    private static Verdict jolokia(TestCluster cluster, String node, String command, String input) throws IOException {
        String body = Json.HTML_SAFE.write(Json.object(
                "type", "exec",
                "mbean", "org.systole:type=Cluster",
                "operation", "execute",
                "arguments", List.of(Stream.of(command.split(" ", -1)).toList(), input)));
        String request = "{ sed 's/^/user=admin:/' " + PASSWORD + " | curl -s -m 60 -K - --data-binary @" + INPUT
                + " -H 'Content-Type: application/json' http://127.0.0.1:8778/jolokia/; }";
        Verdict answer = shell(cluster, node, request, body);
        return answer.text().contains("\"status\":200")
                ? new Verdict(0, answer.text())
                : parse(answer, "\\[exit code (\\d+)]");
    }

    private static Verdict parse(Verdict answer, String pattern) {
        Matcher code = Pattern.compile(pattern).matcher(answer.text());
        if (!code.find()) {
            throw new AssertionError("no exit code in: " + answer.text());
        }
        return new Verdict(Integer.parseInt(code.group(1)), answer.text());
    }
}
