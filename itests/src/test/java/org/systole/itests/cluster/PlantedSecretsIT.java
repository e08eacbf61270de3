package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.junit.jupiter.InjectSoftAssertions;
import org.assertj.core.api.junit.jupiter.SoftAssertionsExtension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.DemoBundle;

/**
 * Plants a distinct secret through every way in and in every form. Then searches all that a viewer or another local
 * user can get, and the logs and reports. The name of a secret that is found tells its way and its form.
 */
@Tag("cluster")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@ExtendWith(SoftAssertionsExtension.class)
class PlantedSecretsIT {
    private static final Pattern SECRET = Pattern.compile("PLUGH\\w*");

    /** Parameters by name, with {@code %} for the secret. A plug-in declares {@code site_code}. */
    private static final Map<String, String> FORMS = new TreeMap<>(Map.of(
            "passwd", "%",
            "site_code", "%",
            "options", "username=app,password=%,noatime",
            "run_opts", "-e MODE=a -e DB_PASSWORD=% --rm",
            "conninfo", "password=% sslmode=require",
            "cmdline", "--password=% --api-token %",
            "database", "postgres://app:%@127.0.0.1/shop",
            "query", "http://127.0.0.1:9/status?token=%",
            "chat", "http://127.0.0.1:9/hooks/%"));

    /** Addresses of webhooks, on which nothing listens. */
    private static final Map<String, String> RECIPIENTS =
            new TreeMap<>(Map.of("path", "http://127.0.0.1:9/T0/B0/%", "login", "http://app:%@127.0.0.1:9/"));

    /**
     * In the script, {@code %s} is the part, repeated for each form. In both, {@code $ID} is the name of the way.
     *
     * @param part has the form's name and value as its first and second argument
     */
    private record Way(String id, Map<String, String> forms, String script, String part) {
        Way(String id, String script, String part) {
            this(id, FORMS, script, part);
        }

        String secret(String form) {
            return "PLUGH_" + id + "_" + form;
        }

        String commands() {
            String parts = forms.entrySet().stream()
                    .map(form -> part.formatted(form.getKey(), form.getValue().replace("%", secret(form.getKey()))))
                    .collect(Collectors.joining());
            return script.formatted(parts).replace("$ID", id) + "\n";
        }
    }

    private static final String CREATE = "systole resource create $ID ocf:test:Recorder";
    private static final String EMPTY = CREATE + " --disabled\n%s";

    private static final List<Way> WAYS = List.of(
            new Way("create", CREATE + " %s --disabled", " '%s=%s'"),
            new Way("talks", CREATE + " %s --disabled", " '%s=%s'"),
            new Way("update", CREATE + " --disabled; systole resource update $ID %s", " '%s=%s'"),
            new Way("crm", EMPTY, "crm_resource -r $ID -p %s --parameter-value='%s'\n"),
            new Way("stored", EMPTY, "echo '%2$s' | systole secret set $ID %1$s\n"),
            new Way(
                    "xml",
                    CREATE + " --disabled; cibadmin -M -c -X \"<primitive id='$ID'><instance_attributes id='$ID-p'>%s"
                            + "</instance_attributes></primitive>\"",
                    "<nvpair id='$ID-%1$s' name='%1$s' value='%2$s'/>"),
            new Way(
                    "yaml",
                    "echo \"resources: [{primitive: $ID, agent: 'ocf:test:Recorder', meta: {target-role: Stopped},"
                            + " parameters: {%s}}]\" | systole apply -f -",
                    "%s: '%s', "),
            new Way(
                    "batch",
                    "echo \"resource create $ID ocf:test:Recorder %s --disabled\" | systole batch",
                    " '%s=%s'"),
            new Way("jmx", "jmx admin " + CREATE + " %s --disabled", " '%s=%s'"),
            new Way("console", "form admin resource create $ID ocf:test:Recorder %s --disabled", " '%s=%s'"),
            new Way("attribute", "%s", "crm_attribute -N node1 -n %s --update='%s'\n"),
            new Way("transient", "%s", "attrd_updater -N node2 -n %s --update='%s'\n"),
            new Way("alert", "systole alert create $ID /bin/true %s", " '%s=%s'"),
            new Way(
                    "webhook",
                    RECIPIENTS,
                    "systole alert create $ID webhook format=slack %s --force",
                    " recipient '%2$s'"),
            new Way(
                    "hookxml",
                    RECIPIENTS,
                    "cibadmin -C -o alerts -X \"<alert id='$ID' path='webhook'>%s</alert>\"",
                    "<recipient id='$ID-%s' value='%s'/>"));

    private static final String RESOURCES = "create talks update crm stored xml yaml batch jmx console";

    /** Records what it gets for root, and the arguments of all processes for everybody. One repeats its secrets. */
    private static final String AGENT = """
            #!/bin/sh
            state=/run/recorder-$OCF_RESOURCE_INSTANCE
            case $1 in
            meta-data) echo '<resource-agent name="Recorder"><parameters>PARAMETERS</parameters></resource-agent>' ;;
            monitor) test -e $state || exit 7 ;;
            stop) rm -f $state ;;
            start)
                (umask 022; cat /proc/[0-9]*/cmdline >> /var/tmp/arguments 2>/dev/null)
                (umask 077; env > $state)
                test $OCF_RESOURCE_INSTANCE = talks || exit 0
                echo ocf-exit-reason:rejected $(grep -o 'PLUG[H][a-z_]*' $state) >&2
                exit 1
            esac
            """;

    private static final String FUNCTIONS = """
            cd /var/tmp; umask 022; B=/var/lib/systole; J=127.0.0.1:8778/jolokia; C=http://127.0.0.1:7630
            password() { if [ $1 = admin ]; then cat $B/var/admin.password; else echo viewer-login; fi; }
            jolokia() { echo "user = $1:$(password $1)" | curl -sS -m 60 -K - "${@:2}"; }
            jmx() {
                local words=$(printf '"%s",' "${@:2}")
                jolokia $1 $J -d '{"type":"exec","mbean":"org.systole:type=Cluster","operation":"run",
                    "arguments":[['"${words%,}"']]}'
            }
            login() {
                (umask 077; curl -sSf -c $1.jar -H "Origin: $C" -d "user=$1&password=$(password $1)" $C/api/login)
            }
            post() {
                local token=$(curl -sS -b $1.jar $C/api/session | grep -oP '"token": ?"\\K[^"]*')
                curl -sS -m 60 -b $1.jar -H "Origin: $C" -H "X-Systole-Token: $token" $C/api/$2 "${@:3}"
            }
            form() {
                local fields=(-d batch=yes) i=0 word
                for word in "${@:2}"; do fields+=(--data-urlencode "0.$((i++))=$word"); done
                post $1 command "${fields[@]}"
            }
            nobody() { setpriv --reuid 65534 --regid 65534 --clear-groups "$@"; }
            version() { cibadmin -Q | grep -m 1 -oP ' epoch="\\K\\d+' | sed 's/^/0./'; }
            """;

    /** @param expected shows that the output is not merely a refusal */
    private record Output(String script, String expected) {}

    private static final List<Output> OUTPUTS = List.of(
            new Output("jmx vic cibadmin -Q", "password=***,noatime"),
            new Output("jmx vic systole config export", "postgres://***@127.0.0.1"),
            new Output("jmx vic systole resource show", "DB_PASSWORD=*** --rm"),
            new Output("jmx vic systole resource show --output-as=json", "--api-token ***"),
            new Output("jmx vic systole alert show", "http://127.0.0.1:9/***"),
            new Output("jmx vic crm_resource -r batch -g options; jmx vic crm_resource -r batch -q", "password=***"),
            new Output("jmx vic systole attribute list; jmx vic attrd_updater -Q -A -n chat", "token=***"),
            new Output("jmx vic crm_mon -1 -A -f; jmx vic crm_mon --output-as=xml", "sslmode"),
            new Output("for c in status diagnose history verify 'why talks'; do jmx vic systole $c; done", "talks"),
            new Output("jmx vic systole history audit --all", "systole "),
            new Output("jmx vic systole history plans --all; jmx vic crm_simulate -L -S -s", "talks"),
            new Output("jmx vic systole config history --all; jmx vic systole config blame batch", "root"),
            new Output("jmx vic systole config show $(version)", "password=***"),
            new Output("for v in $(seq $(version | cut -c3-)); do jmx vic systole config diff 0.$v; done", "config"),
            new Output("jolokia vic \"$J/read/org.systole:*\"", "talks"),
            new Output("curl -sN -m 2 -b vic.jar $C/api/live; curl -s $C/api/resource?id=talks", "talks"),
            new Output("curl -s -b vic.jar $C/api/{events,events.csv,changes,fencing,resource?id=talks}", "talks"),
            new Output("curl -s -b vic.jar $C/api/node?name=node{1,2}", "token="),
            new Output("for type in resource alert; do post vic command -d 0.0=$type -d 0.1=show; done", "noatime"),
            new Output("post vic command -d 0.0=config -d 0.1=diff -d 0.2=$(version)", "config diff"),
            new Output("curl -s -b vic.jar $C/api/{configuration,log}", "Only administrators"),
            new Output("curl -s 127.0.0.1:9664/metrics 127.0.0.1:9664/health/cluster", "talks"),
            // Administrators pass these on to others.
            new Output("systole notify test; systole notify test --output-as=json", "127.0.0.1:9/***"),
            new Output("systole resource update batch options=password=PLUGH_new --dry-run --output-as=xml", "batch"),
            new Output(
                    "post admin command -d '0.0=x&0.1=recipient&0.2=http://a/PLUGH_1&0.3=o=pass=PLUGH_2'",
                    "o=pass=***"),
            new Output("systole report --output report.tar.gz; unpacked report.tar.gz", "password=***,noatime"),
            new Output("crm_report -f 2000-1-1 history; unpacked history.tar.bz2", "password=***,noatime"));

    private static final String UNPACKED = """
            unpacked() {
                local to=$(mktemp -d); tar -C $to -xf $1
                find $to -type f -size +0 -exec bzcat -f {} + | tr -cd '[:print:]\\n'; rm -r $to
            }
            """;

    /** Writes each kind of file that can hold a secret, and one that cannot. */
    private static final String WRITE_FILES = """
            rm -f saved* shadow.* status.txt
            systole config xml --output-to saved.xml; systole backup saved.backup
            crm_simulate -L -S -I saved-input.xml -O saved-output.xml -G saved-graph.xml > /dev/null
            crm_verify -L -S saved-verified.xml || true
            CIB_shadow_dir=/var/tmp crm_shadow --batch --create saved
            crm_mon -1 --output-to status.txt
            grep -q PLUG[H] saved.xml; grep -q PLUG[H] saved-input.xml; grep -q PLUG[H] shadow.saved
            """;

    @TempDir
    private Path work;

    @InjectSoftAssertions
    private SoftAssertions softly;

    private TestCluster cluster;

    @Test
    void noSecretIsShownAndNoneIsLost() throws IOException {
        String parameters = FORMS.keySet().stream()
                .map("<parameter name=\"%s\"><content type=\"string\"/></parameter>"::formatted)
                .collect(Collectors.joining());
        ClusterSpec spec = ClusterSpec.empty(3).withAgent("test/Recorder", AGENT.replace("PARAMETERS", parameters));
        try (TestCluster started = TestCluster.start("planted-secrets", spec)) {
            cluster = started;
            plant();
            assertNoLeak("after planting");
            assertThat(secrets(onAllNodes("cat /run/recorder-* || true")))
                    .as("what the agents have received")
                    .containsAll(planted(RESOURCES.replace("talks ", "")));

            String before = require("version").strip();
            require("systole config export | sed s/noatime/nodev,noatime/ | systole apply -f - --yes");
            assertThat(require("cibadmin -Q")).contains("password=PLUGH_batch_options,nodev,noatime");
            assertAllAreConfigured();
            require("systole config export | sed s/nodev,// | systole apply -f - --yes; crm_resource --wait");
            require("systole config xml | sed -E 's/id=\"(create|stored)\"/id=\"\\1-2\"/'"
                    + " | systole apply -f - --prune --yes; crm_resource --wait; crm_resource -r create-2 -W");
            assertNoLeak("after an edit and a rename");

            require("systole config rollback " + before + " --yes; crm_resource --wait");
            assertNoLeak("after a rollback");

            restore();
            assertNoLeak("after a restore");
        }
    }

    private void plant() throws IOException {
        Files.copy(
                DemoBundle.build(work, "FileNotifier"),
                cluster.bed().inside("node1", "/var/lib/systole/deploy/file.jar"));
        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.bed().nodes().stream()
                        .allMatch(node -> cluster.run(node, "grep site_code /var/lib/systole/var/secret-names")
                                        .exit()
                                == 0));
        require("password vic | systole user add vic viewer");
        logIn();
        WAYS.forEach(way -> require(way.commands()));
        require("for r in " + RESOURCES + "; do echo resource enable $r; done | systole batch; crm_resource --wait");
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(require("crm_mon -1 -f")).contains("rejected"));
    }

    private void logIn() {
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(run("node1", "login admin && login vic && jolokia vic $J/version"))
                        .contains("\"status\":200"));
    }

    private void restore() throws IOException {
        byte[] backup = Files.readAllBytes(cluster.bed().inside("node1", "/var/tmp/saved.backup"));
        require("systole drain --all");
        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.bed().nodes().stream().noneMatch(cluster.stack()::isRunning));
        cluster.onEachNode(node -> {
            Files.write(cluster.bed().inside(node, "/var/tmp/copy"), backup);
            cluster.require(
                    node, "cd /var/tmp; find /var/lib/systole -mindepth 1 -delete; systole restore copy && rm copy");
        });
        cluster.onEachNode(cluster::startSoftware);
        cluster.awaitSettled();
        require("systole property set maintenance-mode=false; crm_resource --wait");
        logIn();
    }

    private void assertNoLeak(String when) {
        Map<String, String> seen = new TreeMap<>();
        List<String> incomplete = new ArrayList<>();
        for (Output output : OUTPUTS) {
            String text = run("node1", UNPACKED + output.script()).replace("\\/", "/");
            seen.put(output.script(), text);
            if (!text.contains(output.expected())) {
                incomplete.add(output + ": " + text.substring(0, Math.min(text.length(), 600)));
            }
        }
        require(WRITE_FILES);
        String readable = "nobody find /var/tmp /run $B -xdev -type f -readable 2> /dev/null";
        String names = onAllNodes(readable);
        String contents = onAllNodes(readable + " | xargs -d '\\n' cat | tr -cd '[:print:]\\n'");
        seen.put("files and recorded arguments", contents);
        seen.put("arguments", onAllNodes("nobody sh -c 'cat /proc/[0-9]*/cmdline' | tr '\\0' ' '"));
        seen.put("log files", onAllNodes("cat $B/var/log/*.log"));
        cluster.bed().nodes().forEach(node -> seen.put("journal of " + node, String.join("\n", cluster.console(node))));

        softly.assertThat(seen.entrySet().stream()
                        .filter(output -> !secrets(output.getValue()).isEmpty())
                        .map(output -> output.getKey() + " shows " + secrets(output.getValue())))
                .as(when)
                .isEmpty();
        softly.assertThat(incomplete).as(when).isEmpty();
        softly.assertThat(names).as(when).contains("status.txt").doesNotContain("saved", ".tar.");
        softly.assertThat(contents.contains("Recorder"))
                .as("arguments are recorded")
                .isTrue();
        assertAllAreConfigured();
    }

    private void assertAllAreConfigured() {
        String ways = RESOURCES.replace("stored ", "") + " attribute alert webhook hookxml";
        assertThat(secrets(require("cibadmin -Q"))).containsAll(planted(ways));
    }

    private static List<String> planted(String ways) {
        return WAYS.stream()
                .filter(way -> Stream.of(ways.split(" ")).anyMatch(way.id()::equals))
                .flatMap(way -> way.forms().keySet().stream().map(way::secret))
                .toList();
    }

    private static Set<String> secrets(String text) {
        return SECRET.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
    }

    private String onAllNodes(String script) {
        return cluster.bed().nodes().stream().map(node -> run(node, script)).collect(Collectors.joining("\n"));
    }

    private String run(String node, String script) {
        return cluster.run(node, FUNCTIONS + "set +e\n" + script).text();
    }

    private String require(String script) {
        return cluster.require("node1", FUNCTIONS + script);
    }
}
