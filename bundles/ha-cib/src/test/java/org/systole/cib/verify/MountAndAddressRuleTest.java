package org.systole.cib.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.cib.verify.Verified.agent;
import static org.systole.cib.verify.Verified.dummy;
import static org.systole.cib.verify.Verified.only;
import static org.systole.cib.verify.Verified.resources;
import static org.systole.cib.verify.Verified.verify;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.verify.Finding.Severity;

class MountAndAddressRuleTest {
    private static final String EXT4 = mount("fs", "/dev/vdb", "ext4", "");
    private static final String SUBVOLUMES =
            mount("a", "/dev/vdb", "btrfs", "subvol=a") + mount("b", "/dev/vdb", "btrfs", "subvol=b");
    private static final String UNIQUE =
            "<meta_attributes id='m'><nvpair id='m-u' name='globally-unique' value='true'/></meta_attributes>";

    private static String mount(String id, String device, String type, String options) {
        return agent(id, "Filesystem", "device", device, "directory", "/" + id, "fstype", type, "options", options);
    }

    private static String cloned(String content) {
        return "<clone id='all'>" + content + "</clone>";
    }

    @ParameterizedTest
    @CsvSource({
        "/dev/vdb, ext4, '', ext4",
        "/dev/vdb, xfs, ro, xfs",
        "-L data, nilfs2, '', nilfs2",
        "UUID=12ab, '', '', fstype",
        "/dev/vdb, auto, '', fstype",
        "/srv/disk.img, '', loop, fstype",
        "/srv/disk.img, btrfs, '', btrfs",
        "/dev/vdb, gfs2, lockproto=lock_nolock, gfs2"
    })
    void refusesAClonedFileSystemForOneMachine(String device, String type, String options, String named) {
        only(resources(cloned(mount("fs", device, type, options))), Severity.ERROR, "cloned-mount", "fs", named);
    }

    @ParameterizedTest
    @CsvSource({
        "filer:/export, nfs, ''",
        "filer:/export, '', ''",
        "//filer/share, cifs, ''",
        "/dev/shm, tmpfs, ''",
        "/srv/a, none, bind",
        "/dev/pts, ext4, rbind",
        "/dev/vdb, gfs2, noatime",
        "LABEL=data, ocfs2, ''",
        "/srv/a.iso, iso9660, loop"
    })
    void acceptsACloneOfWhatSeveralMachinesMayMount(String device, String type, String options) {
        assertThat(resources(cloned(mount("fs", device, type, options)))).isEmpty();
    }

    @Test
    void findsItInAGroupBehindATemplateAndOnOneNode() {
        String template = EXT4.replace("<primitive id='fs'", "<template id='t'").replace("</primitive>", "</template>");
        String onAlpha = mount("fs", "none", "tmpfs", "")
                .replaceFirst(
                        "<instance_attributes",
                        "<instance_attributes id='i' score='9'><rule id='r' score='INFINITY'>"
                                + "<expression id='e' attribute='#uname' operation='eq' value='alpha'/></rule>"
                                + "<nvpair id='i-t' name='fstype' value='ext4'/></instance_attributes>$0");

        for (String text : List.of(
                cloned("<group id='g'>" + dummy("a") + EXT4 + "</group>"),
                template + cloned("<primitive id='fs' template='t'/>"),
                cloned(onAlpha))) {
            only(resources(text), Severity.ERROR, "cloned-mount", "fs", "ext4");
        }
    }

    @Test
    void onlyWarnsOfAForcedClone() {
        String forced = agent("fs", "Filesystem", "device", "/dev/vdb", "fstype", "xfs", "force_clones", "yes");

        only(resources(cloned(forced)), Severity.WARNING, "cloned-mount", "fs", "force_clones");
    }

    @Test
    void doesNotCountAStoredCloneAgainstOtherChanges() {
        List<Finding> before = resources(cloned(EXT4));
        List<Finding> after = resources("\n" + dummy("a") + cloned(EXT4));

        assertThat(before).anyMatch(Finding::isError);
        assertThat(Verifier.added(Severity.ERROR, after, before)).isEmpty();
    }

    @Test
    void refusesOneAddressOnSeveralNodes() {
        String address = agent("ip", "IPaddr2", "ip", "192.0.2.1");
        String counted = agent("ip", "IPaddr2", "ip", "192.0.2.1", "unique_clone_address", "true");
        String single = "<meta_attributes id='m'><nvpair id='m-m' name='clone-max' value='1'/></meta_attributes>";

        only(resources(cloned(address)), Severity.ERROR, "cloned-address", "ip", "unique_clone_address=true");
        only(resources(cloned(UNIQUE + address)), Severity.WARNING, "cloned-address", "ip", "CLUSTERIP");
        only(resources(cloned(counted)), Severity.ERROR, "cloned-address", "ip", "globally-unique");
        only(resources(counted), Severity.ERROR, "cloned-address", "ip", "globally-unique");
        assertThat(resources(cloned(UNIQUE + counted))).isEmpty();
        assertThat(resources(cloned(single + address))).isEmpty();
    }

    @Test
    void refusesSubvolumesOfOneDiskThatMayRunOnDifferentNodes() {
        assertThat(subvolumeErrors(SUBVOLUMES, "")).containsExactly("subvolumes-apart");
        assertThat(subvolumeErrors(SUBVOLUMES, order("a", "b", ""))).containsExactly("subvolumes-apart");
        assertThat(subvolumeErrors("<group id='g'>" + SUBVOLUMES + "</group>", ""))
                .isEmpty();
    }

    @Test
    void refusesSubvolumesOfWhichOneMayStartBeforeTheOtherHasStopped() {
        String resources = dummy("lv") + SUBVOLUMES;
        String together = colocation("a", "lv") + colocation("b", "lv");
        String first = together + order("lv", "a", "");

        assertThat(List.of(
                        together,
                        first,
                        first + order("lv", "b", "kind='Optional'"),
                        first + order("lv", "b", "symmetrical='false'"),
                        together + order("a", "lv", "") + order("b", "lv", "")))
                .allSatisfy(constraints ->
                        assertThat(subvolumeErrors(resources, constraints)).containsExactly("subvolumes-apart"));
        assertThat(subvolumeErrors(resources, first + order("lv", "b", ""))).isEmpty();
        assertThat(subvolumeErrors(SUBVOLUMES, colocation("b", "a") + order("a", "b", "")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ordered", "collocated"})
    void refusesSubvolumesInAGroupThatDoesNotBindItsMembers(String option) {
        String meta = "<meta_attributes id='m'><nvpair id='o' name='" + option + "' value='false'/></meta_attributes>";

        assertThat(subvolumeErrors("<group id='g'>" + meta + SUBVOLUMES + "</group>", ""))
                .containsExactly("subvolumes-apart");
    }

    private static List<String> subvolumeErrors(String resources, String constraints) {
        return verify("", "", resources, constraints).stream()
                .filter(Finding::isError)
                .map(Finding::code)
                .toList();
    }

    private static String colocation(String dependent, String primary) {
        return "<rsc_colocation id='%1$s-with-%2$s' rsc='%1$s' with-rsc='%2$s' score='INFINITY'/>"
                .formatted(dependent, primary);
    }

    private static String order(String first, String then, String attributes) {
        return "<rsc_order id='%1$s-then-%2$s' first='%1$s' then='%2$s' %3$s/>".formatted(first, then, attributes);
    }
}
