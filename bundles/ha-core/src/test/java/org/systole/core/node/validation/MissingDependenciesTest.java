package org.systole.core.node.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.node.validation.CheckedCluster.primitive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Primitive;

/** In all texts, {@code @} stands for a directory of the test, in which {@code san} is an empty mount point. */
class MissingDependenciesTest {
    private static final Map<String, String> OTHERS = Map.ofEntries(
            Map.entry("disk", primitive("disk", "ocf:heartbeat:Filesystem", "directory", "@/san/")),
            Map.entry("store", primitive("store", "ocf:heartbeat:Filesystem", "directory", "/var/lib/containers")),
            Map.entry("link", primitive("link", "ocf:heartbeat:symlink", "link", "@/etc/made")),
            Map.entry("ip", primitive("ip", "ocf:heartbeat:IPaddr2")),
            Map.entry("subnet", primitive("subnet", "ocf:heartbeat:IPaddr2", "nic", "eth1", "cidr_netmask", "24")),
            Map.entry("drbd", primitive("drbd", "ocf:linbit:drbd")),
            Map.entry("vlan", primitive("vlan", "ocf:heartbeat:iface-vlan")),
            Map.entry("lvm", primitive("lvm", "ocf:heartbeat:LVM-activate")),
            Map.entry("run", primitive("run", "ocf:heartbeat:anything")),
            Map.entry("pool", primitive("pool", "ocf:heartbeat:ZFS")),
            Map.entry("site", primitive("site", "ocf:site:Mounter")));

    @TempDir
    Path root;

    @BeforeEach
    void createFiles() throws IOException {
        Files.createDirectory(root.resolve("san"));
        Path etc = Files.createDirectory(root.resolve("etc"));
        Files.writeString(etc.resolve("main.conf"), "");
        Files.createSymbolicLink(etc.resolve("linked"), Path.of("../san/conf"));
        Files.createSymbolicLink(etc.resolve("loop"), Path.of("loop"));
    }

    /** The resource that explains the failure of {@code web}, or an empty string. */
    private String explanation(String resources, String constraints, String active, Status status, String reason) {
        String xml = "<cib><configuration><resources>" + resources + "</resources><constraints>" + constraints
                + "</constraints></configuration></cib>";
        Configuration configuration = Configuration.of(CheckedCluster.xml(xml.replace("@", root.toString())));
        return new MissingDependencies(
                        configuration,
                        Primitive::parameters,
                        other -> other.id().value().equals(active))
                .explanation(
                        configuration.primitive(new ResourceId("web")).orElseThrow(),
                        status,
                        reason.replace("@", root.toString()),
                        _ -> false)
                .map(ResourceId::value)
                .orElse("");
    }

    private static String web(String options) {
        return primitive("web", "ocf:heartbeat:podman", "image", "registry/shop:1", "run_opts", options);
    }

    /** IPsrcaddr exits with "not installed" on every node that does not have the address. */
    @Test
    void anAddressExplainsAFailureThatNamesIt() {
        String group = "<group id='g'>" + primitive("ip", "ocf:heartbeat:IPaddr2", "ip", "192.0.2.1")
                + primitive("web", "ocf:heartbeat:IPsrcaddr") + "</group>";
        assertThat(explanation(group, "", "", Status.NOT_INSTALLED, "[192.0.2.1] is not served"))
                .isEqualTo("ip");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            disk       | ''            | 5 | file @/etc/web.conf not found.     | ''
            ip disk    | ''            | 1 | cannot read "@/etc/app/web.conf"   | ''
            drbd disk  | @/san/data    | 5 | @/etc/web.conf: no such file       | ''
            disk       | ''            | 5 | @/sanity.conf not found            | ''
            disk       | ''            | 5 | @/san/web.conf not found           | disk
            disk       | ''            | 5 | @/etc/new.conf needs @/san/data    | disk
            disk       | ''            | 5 | @/etc/linked/web.conf not found    | disk
            disk       | ''            | 5 | @/etc/loop/web.conf not found      | disk
            disk       | ''            | 6 | @/etc/main.conf is invalid         | disk
            disk       | ''            | 5 | the database is not initialized    | disk
            disk       | ''            | 5 | data/web.conf or ./a/b not found   | disk
            disk       | ''            | 1 | no response from http://host/state | disk
            disk       | ''            | 1 | GET /status/all failed             | disk
            link       | ''            | 5 | @/etc/made/web.conf not found      | link
            drbd       | ''            | 5 | /dev/drbd9999 does not exist       | drbd
            pool       | ''            | 5 | @/tank/web.conf not found          | pool
            site       | ''            | 5 | @/etc/web.conf not found           | site
            ip         | ''            | 6 | cannot bind, see @/etc/main.conf   | ip
            ip         | ''            | 5 | the program is missing             | ''
            site disk  | ''            | 1 | @/etc/main.conf cannot be run: no  | ''
            ip disk    | ''            | 5 | @/etc/main.conf is not executable; | ''
            disk       | ''            | 5 | @/san/agent is not executable;     | disk
            ip         | ''            | 5 | couldn't find command: nginx       | ''
            ip disk    | ''            | 5 | couldn't find command: nginx       | disk
            subnet     | ''            | 5 | Gateway 192.0.2.1 is unreachable.  | subnet
            ip         | ''            | 5 | validate-all exited with 5         | ip
            ip         | ''            | 1 | no response from agent             | ip
            run        | ''            | 5 | @/etc/web.conf not found           | run
            ip         | ''            | 6 | image registry/shop:1 not found    | ''
            ip disk    | -v @/san/a:/a | 6 | image registry/shop:1 not found    | ''
            disk       | ''            | 6 | image registry/shop:1 not found    | disk
            store      | -v /var/lib/containers/a:/a | 6 | no registry/shop:1   | store
            """)
    void judgesAMemberOfAGroup(String before, String options, int rc, String reason, String expected) {
        String members = Stream.of(before.split(" ")).map(OTHERS::get).collect(Collectors.joining());
        Status status = Stream.of(Status.values())
                .filter(one -> one.code() == rc)
                .findFirst()
                .orElseThrow();
        assertThat(explanation("<group id='g'>" + members + web(options) + "</group>", "", "", status, reason))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ip        | Filesystem | device | LABEL=a     | ''
            ip disk   | Filesystem | device | /dev/sdz9   | ''
            ip disk   | Filesystem | device | @/san/image | disk
            lvm       | Filesystem | device | /dev/vg/a   | lvm
            drbd      | Filesystem | device | LABEL=a     | drbd
            lvm disk  | Filesystem | device | /dev/vg/b   | lvm
            site      | Filesystem | device | /dev/sdz9   | site
            drbd disk | IPaddr2    | ip     | 10.1.1.1    | ''
            ip disk   | IPaddr2    | nic    | eth9        | ''
            ip        | IPaddr2    | ip     | 10.1.1.1    | ''
            subnet    | IPaddr2    | ip     | 10.1.1.1    | subnet
            subnet    | IPaddr2    | nic    | eth9        | ''
            vlan      | IPaddr2    | nic    | eth0.9      | vlan
            site      | IPaddr2    | nic    | eth9        | site
            """)
    void aMissingDeviceCountsUnlessADependencyCanCreateIt(
            String before, String type, String parameter, String value, String expected) {
        String members = Stream.of(before.split(" ")).map(OTHERS::get).collect(Collectors.joining())
                + primitive("web", "ocf:heartbeat:" + type, parameter, value);
        String reason = parameter + "=" + value + " is missing";
        for (Status status : new Status[] {Status.NOT_INSTALLED, Status.GENERIC_ERROR}) {
            assertThat(explanation("<group id='g'>" + members + "</group>", "", "", status, reason))
                    .as("%s", status)
                    .isEqualTo(expected);
        }
    }

    @Test
    void anOuterMountDoesNotExplainTheDiskOfAnInnerOne() {
        String inner = primitive("web", "ocf:heartbeat:Filesystem", "device", "/dev/sdz9", "directory", "@/san/logs");
        String group = "<group id='g'>" + OTHERS.get("disk") + inner + "</group>";
        assertThat(explanation(group, "", "", Status.GENERIC_ERROR, "/dev/sdz9 cannot be read"))
                .isEmpty();
    }

    @Test
    void anAddressDoesNotExplainAMissingUnit() {
        String group = "<group id='g'>" + OTHERS.get("ip") + "<primitive id='web' class='systemd' type='a'/></group>";
        assertThat(explanation(group, "", "", Status.NOT_INSTALLED, "a.service is masked"))
                .isEmpty();
    }

    @Test
    void anUnrelatedOrLaterOrMountedDiskExplainsNothing() {
        String disk = OTHERS.get("disk");
        Status status = Status.GENERIC_ERROR;
        assertThat(explanation(disk + web(""), "", "", status, "broken")).isEmpty();
        assertThat(explanation("<group id='g'>" + web("") + disk + "</group>", "", "", status, "broken"))
                .isEmpty();
        assertThat(explanation("<group id='g'>" + disk + web("") + "</group>", "", "disk", status, "no @/san/a"))
                .isEmpty();
    }

    @Test
    void aDiskCountsThroughAParameterOrAChainOfConstraints() {
        String disk = OTHERS.get("disk");
        Status status = Status.GENERIC_ERROR;
        assertThat(explanation(disk + web("-c @/etc/linked/a"), "", "", status, "broken"))
                .isEqualTo("disk");
        String chain = "<rsc_order id='o' first='ip' then='g'/>"
                + "<rsc_colocation id='c' rsc='ip' with-rsc='disks' score='INFINITY'/>"
                + "<rsc_colocation id='cycle' rsc='disks' with-rsc='g' score='1'/>";
        String resources =
                "<clone id='disks'>" + disk + "</clone>" + OTHERS.get("ip") + "<group id='g'>" + web("") + "</group>";
        assertThat(explanation(resources, chain, "ip", status, "broken")).isEqualTo("disk");
    }

    @Test
    void noTextAroundAPathOnTheDiskMakesItALocalFault() {
        Random random = new Random(55);
        String alphabet = "ab/.:'\" ,\\(*\0é";
        String group = "<group id='g'>" + OTHERS.get("disk") + web("") + "</group>";
        for (int i = 0; i < 200; i++) {
            String noise = random.ints(random.nextInt(12), 0, alphabet.length())
                    .mapToObj(at -> alphabet.substring(at, at + 1))
                    .collect(Collectors.joining());
            assertThat(explanation(group, "", "", Status.NOT_INSTALLED, noise + " @/etc/linked/x " + noise))
                    .as(noise)
                    .isEqualTo("disk");
        }
    }
}
