package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.systole.testbed.Programs;

/** The packages require what the scripts load, and their firewalld services agree with the reference. */
class PackageContentsIT {
    private static final String[] SERVICES = {
        "/usr/lib/firewalld/services/systole.xml", "/usr/lib/firewalld/services/systole-management.xml"
    };

    @Test
    void theClusterServiceAllowsThePortsOfTheReferenceAndIgmp() throws IOException {
        String reference = read("docs/reference/security.md");
        int base = Integer.parseInt(find("`systole configure` writes (\\d+)", reference, match -> match.group(1))
                .get(0));
        List<String> listed = find(
                "(?m)^\\| (UDP|TCP) P(\\+\\d+)? ",
                reference,
                row -> (row.group(1).equals("UDP") ? "udp " : "tcp ")
                        + (base + (row.group(2) == null ? 0 : Integer.parseInt(row.group(2)))));

        assertThat(ports("systole")).isNotEmpty().containsExactlyInAnyOrderElementsOf(listed);
        assertThat(read("etc/firewalld/systole.xml")).contains("<protocol value=\"igmp\"/>");
    }

    @Test
    void theManagementServiceAllowsThePortsOfTheReference() throws IOException {
        List<String> listed =
                find("\\b(\\d{4}) \\([a-zA-Z ]+\\)[,. ]", managementParagraph(), port -> "tcp " + port.group(1));

        assertThat(ports("systole-management")).isNotEmpty().containsExactlyInAnyOrderElementsOf(listed);
    }

    @Test
    void bothPackagesInstallTheServices() {
        assertThat(query("/usr/bin/rpm", "-qpl", rpm())).contains(SERVICES);
        assertThat(query("/usr/bin/dpkg-deb", "--contents", deb())).contains(SERVICES);
    }

    @Test
    void thePackagesRequireWhatTheScriptsNeed() throws IOException {
        List<String> modules = new ArrayList<>();
        Path events = Path.of("../../../bundles/ha-core/src/main/resources/org/systole/core/executor/events.pl");
        for (String script : List.of(read("bin/systole"), read(events.toString()))) {
            modules.addAll(find("(?m)^ *(?:use|require) ([A-Za-z:]+)", script, use -> "perl(" + use.group(1) + ")"));
        }

        assertThat(query("/usr/bin/rpm", "-qpR", rpm()).lines())
                .containsAll(modules)
                .contains("perl(POSIX)", "/usr/bin/perl", "/usr/bin/python3");
        assertThat(query("/usr/bin/dpkg-deb", "--field", deb())).containsPattern("Recommends: .*python3");
    }

    private static String managementParagraph() throws IOException {
        return find("(?s)The management ports listen.*?\n\n", read("docs/reference/security.md"), MatchResult::group)
                .get(0);
    }

    private static List<String> ports(String service) throws IOException {
        return find(
                "<port protocol=\"(\\w+)\" port=\"(\\d+)\"/>",
                read("etc/firewalld/" + service + ".xml"),
                port -> port.group(1) + " " + port.group(2));
    }

    private static List<String> find(String pattern, String text, Function<MatchResult, String> result) {
        return Pattern.compile(pattern).matcher(text).results().map(result).toList();
    }

    private static String read(String file) throws IOException {
        return Files.readString(Shipped.home().resolve(file));
    }

    private static Path rpm() {
        return Shipped.home().resolveSibling("systole-" + Shipped.version() + "-1.noarch.rpm");
    }

    private static Path deb() {
        return Shipped.home().resolveSibling("systole_" + Shipped.version() + "_all.deb");
    }

    private static String query(String program, String option, Path file) {
        assumeTrue(Files.isExecutable(Path.of(program)), "skipped: there is no " + program + " here");
        Programs.Ended ended = Programs.run(List.of(program, option, file.toString()));
        assertThat(ended.exit()).as(ended.text()).isZero();
        return ended.output();
    }
}
