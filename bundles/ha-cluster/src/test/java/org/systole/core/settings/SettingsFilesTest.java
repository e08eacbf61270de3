package org.systole.core.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.settings.NodeSettings.Transport;

class SettingsFilesTest {
    private static final FakeNetwork MACHINE = FakeNetwork.of("eth0", "10.0.0.2");

    @TempDir
    Path base;

    @BeforeEach
    void placeKeys() throws IOException {
        Path keys = Files.writeString(base.resolve("authkeys"), "auth 1\n1 sha1 abcdefghijklmnop\n");
        Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-------"));
    }

    private NodeSettings load(String haCf, LocalNetwork network, String self) throws Exception {
        Files.writeString(base.resolve("ha.cf"), haCf);
        return new SettingsFiles(base, network).load(Optional.of(self)).settings();
    }

    /** A key counts by its bytes, so that clusters go on whose key holds other letters than ASCII. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "ISO-8859-1"})
    void takesTheBytesOfAKeyAsTheyAre(String charset) throws Exception {
        Files.write(base.resolve("authkeys"), "auth 1\n1 sha1 schlüsselbund-ä\n".getBytes(Charset.forName(charset)));

        assertThat(AuthKeys.read(base.resolve("authkeys")).keys().get(1))
                .isEqualTo("schlüsselbund-ä".getBytes(Charset.forName(charset)));
    }

    @Test
    void bindsToTheAddressOfTheMulticastDevice() throws Exception {
        NodeSettings settings = load("node a b\nmcast eth0 239.192.0.1 3335 1 0\n", MACHINE, "b");

        assertThat(settings.self()).hasToString("b");
        assertThat(settings.transport()).isEqualTo(new Transport.Multicast("eth0", "10.0.0.2", "239.192.0.1", 3335, 1));
    }

    @Test
    void bindsToTheAddressOfTheNodesNameWhereTheDeviceHasSeveral() throws Exception {
        FakeNetwork machine = FakeNetwork.of("eth0", "10.0.0.100", "10.0.0.2").naming("b", "10.0.0.2");

        assertThat(load("node a b\nmcast eth0 239.192.0.1 3335 1 0\n", machine, "b")
                        .transport()
                        .bindAddress())
                .isEqualTo("10.0.0.2");
    }

    @Test
    void putsTheOwnAddressWhereTheNodeStandsInTheList() throws Exception {
        String haCf = "node a b c\nucast eth0 10.0.0.2\nucast eth0 10.0.0.3\nucast eth0 10.0.0.1\n";

        assertThat(load(haCf, MACHINE, "b").transport())
                .isEqualTo(new Transport.Unicast("10.0.0.2", List.of("10.0.0.3", "10.0.0.2", "10.0.0.1"), 694));
    }

    @Test
    void addsTheOwnAddressWhereOnlyTheOthersAreListed() throws Exception {
        assertThat(load("node a b\nucast eth0 10.0.0.1\n", MACHINE, "b").transport())
                .isEqualTo(new Transport.Unicast("10.0.0.2", List.of("10.0.0.1", "10.0.0.2"), 694));
    }

    @ParameterizedTest
    @CsvSource({"169.254.3.3, 10.0.0.1, 169.254.3.4", "fe80::2%eth0, fd77::1, fe80::1"})
    void aLinkLocalAddressIsEnoughOnlyForLinkLocalPeers(String own, String routablePeer, String linkLocalPeer)
            throws Exception {
        FakeNetwork machine = FakeNetwork.of("eth0", own);

        assertThatThrownBy(() -> load("node a b\nucast eth0 " + routablePeer, machine, "b"))
                .hasMessageContaining("has only the link-local address " + own)
                .isInstanceOfSatisfying(
                        BadSettings.class, e -> assertThat(e.isTemporary()).isTrue());
        assertThat(load("node a b\nucast eth0 " + linkLocalPeer, machine, "b")
                        .transport()
                        .bindAddress())
                .isEqualTo(own);
    }

    @Test
    void warnsIfEveryNodeHasALineButNoneIsThisMachines() throws Exception {
        SettingsFiles files = new SettingsFiles(base, MACHINE);
        Files.writeString(base.resolve("ha.cf"), "node a b\nucast eth0 10.9.0.1\nucast eth0 10.9.0.2\n");
        assertThat(files.load(Optional.of("b")).notes()).anyMatch(note -> note.contains("uses 10.0.0.2"));

        Files.writeString(base.resolve("ha.cf"), "node a b\nucast eth0 10.9.0.1\n");
        assertThat(files.load(Optional.of("b")).notes()).noneMatch(note -> note.contains("uses 10.0.0.2"));
    }

    @Test
    void refusesAListThatLacksANode() {
        assertThatThrownBy(() -> load("node a b c\nucast eth0 10.0.0.1\n", MACHINE, "b"))
                .isInstanceOf(BadSettings.class)
                .hasMessageContaining("ucast lines for 1 nodes other than this one, but lists 2");
    }

    @Test
    void startsWithTheAddressOfANodeThatWasRemoved() throws Exception {
        String haCf = "node a b\nucast eth0 10.0.0.1\nucast eth0 10.0.0.2\nucast eth0 10.0.0.3\n";

        assertThat(load(haCf, MACHINE, "b").transport())
                .isEqualTo(new Transport.Unicast("10.0.0.2", List.of("10.0.0.1", "10.0.0.2", "10.0.0.3"), 694));
    }

    @Test
    void refusesToRunAsANodeThatIsNotListed() {
        assertThatThrownBy(() -> load("node a b\nmcast eth0 239.192.0.1 3335 1 0\n", MACHINE, "x"))
                .isInstanceOf(BadSettings.class)
                .hasMessageContaining("does not list this node, x")
                .hasMessageContaining("it lists a, b");
    }

    @Test
    void namesTheDevicesThereAreWhereTheWantedOneIsMissing() {
        assertThatThrownBy(() -> load("node a\nmcast eth7 239.192.0.1 3335 1 0\n", MACHINE, "a"))
                .isInstanceOf(BadSettings.class)
                .hasMessageContaining(
                        "specifies network device eth7, which does not exist or is down, or has no address;"
                                + " available devices: eth0, lo");
    }

    @Test
    void saysHowToMakeAMissingFile() {
        assertThatThrownBy(() -> new SettingsFiles(base, MACHINE).load(Optional.of("a")))
                .isInstanceOf(BadSettings.class)
                .hasMessageContaining("ha.cf does not exist; create it with: systole configure " + base);
    }

    @Test
    void theMachinesOwnNetworkHasALoopbackAddress() {
        assertThat(LocalNetwork.system().deviceOf("127.0.0.1")).contains("lo");
    }

    @Test
    void nodesOnOneMachineTakeTheirLoopbackAddressesInOrder() throws Exception {
        String haCf = "node a b\nucast lo 127.0.0.1\nucast lo 127.0.0.2\n";

        assertThat(load(haCf, FakeNetwork.of("lo", "127.0.0.1"), "b")
                        .transport()
                        .bindAddress())
                .isEqualTo("127.0.0.2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mcast eth7 239.192.0.1 3335 1 0\nmcast eth0 239.192.0.1 3335 1 0",
                "ucast eth7 10.7.0.1\nucast eth7 10.7.0.2\nucast eth0 10.0.0.1\nucast eth0 10.0.0.2"
            })
    void startsWithTheSecondNetworkIfTheFirstIsDown(String media) throws Exception {
        NodeSettings settings = load("node a b\n" + media, MACHINE, "b");

        assertThat(settings.allNetworks()).map(Transport::bindAddress).containsExactly("", "10.0.0.2");
        assertThat(settings.primaryNetwork()).isOne();
    }
}
