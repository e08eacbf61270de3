package org.systole.pvfs2.command.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.cib.Xml;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Finding.Severity;
import org.systole.core.command.session.FakeTerminal;
import org.systole.pvfs2.command.file.Pvfs2Installation.Generation;

class Pvfs2StartCheckTest {
    private static final String ALIASES = """
            <Aliases>
            Alias first tcp://host1:3334
            Alias second tcp://host2:3334
            </Aliases>
            """;
    private static final String STORAGE = """
            <ServerOptions>
            Server second
            DataStorageSpace /san/data
            MetadataStorageSpace /san/meta
            </ServerOptions>
            """;
    private static final String OWN_FILE = "StorageSpace /san/old\nHostID \"tcp://host2:3334\"\nLogFile /var/log/2\n";
    private static final Map<String, String> HOSTS =
            Map.of("host1", "192.0.2.1", "host2", "192.0.2.2", "192.0.2.1", "192.0.2.1", "192.0.2.2", "192.0.2.2");

    private final FakeTerminal files = new FakeTerminal().file("/fs.conf", ALIASES + STORAGE);
    private Set<String> programs = Set.of("pvfs2-server", "pvfs2-check-server");
    private Generation generation = Generation.ALIAS;
    private String address = "192.0.2.2";
    private String directory = "/san";

    private List<Finding> findings(String... parameters) throws Xml.Malformed {
        String cib = "<cib><configuration><resources><group id='g'>"
                + primitive("address", "heartbeat", "IPaddr", "ip=" + address)
                + primitive("disk", "heartbeat", "Filesystem", "directory=" + directory)
                + "\n"
                + primitive("s", "external", "PVFS2", ("fsconfig=/fs.conf " + String.join(" ", parameters)).strip())
                + "</group></resources></configuration></cib>";
        Pvfs2Installation installation = new Pvfs2Installation(
                programs::contains,
                () -> generation,
                host -> Optional.ofNullable(HOSTS.get(host)).map(Set::of).or(() -> Optional.of(Set.of())));
        return new Pvfs2StartCheck(Xml.parse("cib.xml", cib), files::read, installation).findings(false);
    }

    private static String primitive(String id, String provider, String type, String parameters) {
        String pairs = Stream.of(parameters.split(" ", -1))
                .map(pair -> pair.split("=", 2))
                .map(pair -> "<nvpair id='%s-%s' name='%s' value='%s'/>".formatted(id, pair[0], pair[0], pair[1]))
                .collect(Collectors.joining());
        return "<primitive id='%s' class='ocf' provider='%s' type='%s'>".formatted(id, provider, type)
                + "<instance_attributes id='" + id + "-i'>" + pairs + "</instance_attributes></primitive>";
    }

    private static void assertOnly(List<Finding> findings, Severity severity, String code, String fix) {
        assertThat(findings).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(severity);
            assertThat(finding.code()).isEqualTo(code);
            assertThat(finding.fix()).contains(fix);
            assertThat(finding.location().line()).isEqualTo(2);
        });
    }

    @Test
    void acceptsAServerThatMatchesItsFile() throws Exception {
        assertThat(findings("alias=second", "ip=host2", "port=3334")).isEmpty();
    }

    @Test
    void findsTheRightAliasByTheAddress() throws Exception {
        assertOnly(
                findings("alias=virtual2", "ip=192.0.2.2"),
                Severity.ERROR,
                "pvfs2-unknown-alias",
                "run: systole resource update s alias=second");
    }

    @Test
    void findsTheRightAliasByTheAddressOfTheGroup() throws Exception {
        assertOnly(findings(), Severity.ERROR, "pvfs2-unknown-alias", "run: systole resource update s alias=second");
    }

    @Test
    void listsTheAliasesIfNoneMatches() throws Exception {
        assertOnly(findings("alias=x", "port=1"), Severity.ERROR, "pvfs2-unknown-alias", "first, second");
    }

    @Test
    void convertsAServerOf26ForANewerProgram() throws Exception {
        files.file("/fs.conf", ALIASES).file("/own.conf", OWN_FILE);

        assertThat(findings("serverconfig=/own.conf"))
                .allMatch(Finding::isError)
                .extracting(Finding::fix)
                .containsExactly(
                        "run: systole resource update s alias=second serverconfig=",
                        "on every node, run: printf '%s\\n' '' '<ServerOptions>' 'Server second'"
                                + " 'StorageSpace /san/old' 'LogFile /var/log/2'"
                                + " '</ServerOptions>' >> /fs.conf");
    }

    @Test
    void theOwnFileOfAServerIsDroppedByARepairOnlyWhenItsStorageIsKept() throws Exception {
        for (String settings : List.of(ALIASES, ALIASES + STORAGE)) {
            files.file("/fs.conf", settings).file("/own.conf", OWN_FILE);
            assertThat(findings("serverconfig=/own.conf"))
                    .isNotEmpty()
                    .allMatch(found -> found.repair().isEmpty());
        }

        files.file("/fs.conf", ALIASES + "<ServerOptions>\nServer second\nStorageSpace /san/old\n</ServerOptions>\n");

        assertThat(findings("serverconfig=/own.conf"))
                .extracting(Finding::repair)
                .containsExactly("systole resource update s alias=second serverconfig=");
    }

    @Test
    void convertsAServerOf26WhoseOwnFileIsGone() throws Exception {
        assertOnly(
                findings("serverconfig=/own.conf", "ip=192.0.2.2"),
                Severity.ERROR,
                "pvfs2-serverconfig",
                "alias=second serverconfig=");
    }

    @Test
    void acceptsAServerOf26WithItsProgram() throws Exception {
        generation = Generation.SERVER_FILE;
        programs = Set.of("pvfs2-server");
        files.file("/fs.conf", ALIASES);
        assertOnly(findings("serverconfig=/own.conf"), Severity.WARNING, "pvfs2-file-missing", "every node");

        files.file("/own.conf", OWN_FILE.replace("host2", "host3"));
        assertOnly(findings("serverconfig=/own.conf"), Severity.ERROR, "pvfs2-serverconfig", "tcp://host2:3334");

        files.file("/own.conf", OWN_FILE);
        assertThat(findings("serverconfig=/own.conf")).isEmpty();
    }

    @Test
    void doesNotRunAProgramThatTheConfigurationNames() throws Exception {
        programs = Set.of("/opt/server", "pvfs2-check-server");

        assertOnly(
                findings("serverconfig=/own.conf", "server_path=/opt/server"),
                Severity.WARNING,
                "pvfs2-serverconfig",
                "with such a server, run: systole resource update s alias=second serverconfig=");
    }

    @Test
    void refusesBothAnAliasAndAServerFile() throws Exception {
        assertOnly(
                findings("alias=second", "serverconfig=/own.conf"),
                Severity.ERROR,
                "pvfs2-serverconfig",
                "alias=second serverconfig=");
    }

    @Test
    void correctsThePortAndTheAddress() throws Exception {
        assertOnly(findings("alias=second", "port=3335"), Severity.ERROR, "pvfs2-port", "update s port=3334");
        assertOnly(findings("alias=second", "ip=192.0.2.1"), Severity.ERROR, "pvfs2-address", "update s ip=192.0.2.2");
    }

    @Test
    void reportsAHostThatCannotBeResolved() throws Exception {
        files.file("/fs.conf", ALIASES.replace("host2", "nowhere") + STORAGE);

        assertOnly(findings("alias=second"), Severity.WARNING, "pvfs2-address", "/etc/hosts");
    }

    @Test
    void reportsAnAddressThatNoResourceProvides() throws Exception {
        address = "192.0.2.1";

        assertOnly(findings("alias=second"), Severity.WARNING, "pvfs2-address", "update address ip=192.0.2.2");
    }

    @Test
    void reportsAStorageSpaceThatIsMissingOrOnNoManagedDisk() throws Exception {
        directory = "/sa";
        assertOnly(findings("alias=second"), Severity.WARNING, "pvfs2-storage", "below /sa in /fs.conf");

        files.file("/fs.conf", ALIASES);
        assertOnly(findings("alias=second"), Severity.ERROR, "pvfs2-storage", "DataStorageSpace");
    }

    @Test
    void warnsOfAnIncompleteInstallationButNotOnAMachineWithoutPvfs2() throws Exception {
        programs = Set.of("pvfs2-server");
        assertOnly(findings("alias=second"), Severity.WARNING, "pvfs2-program-missing", "check_path");

        files.files().clear();
        programs = Set.of("pvfs2-server", "pvfs2-check-server");
        assertOnly(findings("alias=second"), Severity.WARNING, "pvfs2-file-missing", "every node");

        programs = Set.of();
        assertThat(findings("alias=second")).extracting(Finding::severity).containsOnly(Severity.INFO);
    }
}
