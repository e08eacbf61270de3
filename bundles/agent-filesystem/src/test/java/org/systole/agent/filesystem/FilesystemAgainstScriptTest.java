package org.systole.agent.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.process.CommandRunner;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.InstalledScript;
import org.systole.testkit.NeedsRoot;
import org.systole.testkit.ScriptComparison;

/**
 * Runs the built-in agent and Debian's script, each in a new mount namespace, and compares exit codes and mounts. In
 * the cases, {@code $A} and {@code $B} are ext4 disks, {@code $T} is a btrfs with the subvolumes a and b, and
 * {@code $D} is a directory with the subdirectories m and other.
 */
@Tag("slow")
@NeedsRoot(
        programs = {
            FilesystemAgainstScriptTest.SCRIPT,
            "mkfs.ext4",
            "mkfs.btrfs",
            "btrfs",
            "fuser",
            "nsenter",
            "mount.nfs"
        })
class FilesystemAgainstScriptTest {
    static final String SCRIPT = "/usr/lib/ocf/resource.d/heartbeat/Filesystem";
    private static final String CYCLE = "probe start start monitor stop stop";

    /** Replaces the NFS client by a helper that mounts a tmpfs under the share's name, with the option that follows. */
    private static final String NFS_STAND_IN = """
            nfs() {
                printf '#!/bin/sh\\nexec mount -t tmpfs -o %s "$1" "$2"\\n' $1 > $D/helper
                chmod +x $D/helper
                mount --bind $D/helper /sbin/mount.nfs
                (cat /proc/filesystems; printf 'nodev\\tnfs\\n') > $D/types
                mount --bind $D/types /proc/filesystems
            }
            nfs""";

    /** The intended differences, as the traces of the built-in agent. */
    private static final Map<String, String> DIFFERENCES = Map.ofEntries(
            // The script takes any mount at the directory for its own, and unmounts it.
            Map.entry("another disk is there", "probe=7[B m] start=1[B m] stop=0[B m]"),
            // The script reports "not running" while the node can write to the disk.
            Map.entry("mounted elsewhere", "probe=1[A other] start=1[A other] stop=0[]"),
            // The script reports "running" while several nodes may have the disk mounted.
            Map.entry("mounted clone", "probe=6[A m] stop=0[]"),
            // The script unmounts the other subvolumes of the disk too.
            Map.entry("subvolume", "start=0[T:a other, T:b m] monitor=0[T:a other, T:b m] stop=0[T:a other]"),
            Map.entry("subvolume by id", "start=0[T:a other, T:b m] stop=0[T:a other]"),
            Map.entry("top level", "start=0[T:a other, T m] stop=0[T:a other]"),
            // The script does not notice that another file system hides the resource.
            Map.entry("mounted over", "probe=1[A m, over m] stop=0[]"),
            // The script makes the origin read-only too. So the origin must never be a file system of the machine.
            Map.entry("read-only bind", "start=0[B other, B m ro] monitor=0[B other, B m ro] stop=0[B other]"),
            // Both keep it running. The built-in agent warns that the disk cannot be written to.
            Map.entry("read-only disk", "start=0[loop m ro] monitor=190[loop m ro] stop=0[]"),
            Map.entry(
                    "write-protected",
                    "start=0[t other ro, loop m ro] monitor10=190[t other ro, loop m ro] stop=0[t other ro]"),
            Map.entry("remounted read-only", "probe=0[A m ro] monitor=190[A m ro] stop=0[]"),
            // The script wants a block device or the option loop.
            Map.entry("image without loop", "start=0[loop m] stop=0[]"));

    @TempDir
    Path dir;

    @Test
    void takesEveryParameterOfTheScript() throws Exception {
        assertThat(new FilesystemAgent().metadata().parameters())
                .extracting(Parameter::name)
                .containsAll(new InstalledScript(SCRIPT, CommandRunner.local()).parameterNames());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            plain | | |
            options | options=ro,noatime statusfile_prefix=x/ fast_stop=yes | | start stop
            check | run_fsck=force force_unmount=safe | | start stop
            no mount point | directory=$D/new/share | | probe start stop
            trailing slash | directory=$D/m/ | | start monitor stop
            linked mount point | directory=$D/link | ln -s m $D/link | start monitor stop
            home | directory=/home | if mountpoint -q /home; then umount -l /home; fi; mount $A /home | probe stop probe
            no device | device=/dev/no-such-disk | | probe start stop
            wrong option | options=nonsense | | start stop
            tmpfs | device=scratch fstype=tmpfs options=size=1m | |
            bind | device=$D/other fstype=none options=bind | mount $B $D/other |
            read-only bind | device=$D/other fstype=none options=bind,ro | mount $B $D/other | start monitor stop
            loop | device=$D/image options=loop | mkfs.ext4 -q $D/image 8m | start monitor stop
            image without loop | device=$D/image | mkfs.ext4 -q $D/image 8m | start stop
            read-only option | options=ro | | start monitor monitor10 stop
            read-only disk | device=$D/image options=loop | mkfs.ext4 -q $D/image 8m; \
                tune2fs -O read-only $D/image | start monitor stop
            write-protected | device=$D/other/image options=loop | touch $D/other/image; \
                mount -t tmpfs t $D/other; mkfs.ext4 -q $D/other/image 8m; mount -o remount,ro $D/other | \
                start monitor10 stop
            short read-only option | options=defaults,ro | | start monitor stop
            remounted read-only | | mount $A $D/m; mount -o remount,ro $D/m | probe monitor stop
            unchecked read-only | check_read_only=false | mount -o ro $A $D/m | monitor stop
            bind of read-only | device=$D/other fstype=none options=bind | mount -o ro $B $D/other | start monitor stop
            overlay | device=overlay fstype=overlay options=lowerdir=$D/other:$D/low | mkdir $D/low | start monitor stop
            deep checks | | | start monitor10 monitor20 stop
            deep checks of tmpfs | device=scratch fstype=tmpfs | | start monitor10 monitor20 stop
            newer parameters | force_unmount=move term_signals=HUP kill_signals=KILL signal_delay=1 | | start stop
            network share | device=server:/export fstype=nfs | $NFS rw |
            read-only export | device=server:/export/ fstype=nfs | $NFS ro | start monitor monitor10 stop
            mounted already | | mount $A $D/m | probe start stop
            mount inside | | mount $A $D/m; mount -t tmpfs in $D/m/lost+found | probe stop
            mounted over | | mount $A $D/m; mount -t tmpfs over $D/m | probe stop
            another disk is there | | mount $B $D/m | probe start stop
            mounted elsewhere | | mount $A $D/other | probe start stop
            bound elsewhere | | mount $A $D/m; mount --bind $D/m $D/other | probe stop
            clone | @clone=0 @clone_max=3 | | probe start stop
            clone of one | @clone=0 @clone_max=1 | | start stop
            read-only clone | @clone=0 @clone_max=3 options=ro | | start stop
            clone without type | @clone=0 @clone_max=3 fstype= | | start stop
            forced clone | @clone=0 @clone_max=3 force_clones=true | | start monitor stop
            mounted clone | @clone=0 @clone_max=3 | mount $A $D/m | probe stop
            cloned tmpfs | @clone=0 @clone_max=3 device=scratch fstype=tmpfs | | start stop
            bind clone | @clone=0 @clone_max=3 device=$D/other fstype=none options=bind | mount $B $D/other | start stop
            subvolume | device=$T fstype=btrfs options=subvol=b | mount -o subvol=a $T $D/other | start monitor stop
            subvolume by id | device=$T fstype=btrfs options=subvolid=257 | mount -o subvol=a $T $D/other | start stop
            top level | device=$T fstype=btrfs | mount -o subvol=a $T $D/other | start stop
            """)
    void behavesLikeTheScript(String name, String settings, String state, String operations) throws Exception {
        Case given = new Case(
                settings == null ? "" : settings, state == null ? ":" : state, operations == null ? CYCLE : operations);

        String builtIn = trace(given, "built-in", MountNamespace::agent);
        String script = trace(given, "script", node -> new InstalledScript(SCRIPT, node.commands()));

        ScriptComparison.compare(builtIn, script, DIFFERENCES.getOrDefault(name, ""));
    }

    private record Case(String settings, String state, String operations) {}

    private String trace(Case given, String side, Function<MountNamespace, ResourceAgent> agent) throws Exception {
        LoopDisk disk = new LoopDisk(Files.createDirectory(dir.resolve(side)));
        try {
            MountNamespace node = new MountNamespace(disk);
            node.shell("mount -t tmpfs run /run; mkdir /run/resource-agents $1/m $1/other", disk.dir);
            Map<String, String> names = Map.of(
                    "A", disk.make("a"),
                    "B", disk.make("b"),
                    "T", given.settings().contains("$T") ? btrfs(disk, node) : "unused",
                    "D", disk.dir.toString());
            node.shell(expand(given.state().replace("$NFS", NFS_STAND_IN), names));
            AgentCalls calls = ScriptComparison.configured(
                    new AgentCalls(agent.apply(node), Map.of()),
                    expand("device=$A directory=$D/m fstype=ext4 " + given.settings(), names));
            return ScriptComparison.trace(calls, given.operations(), () -> mounts(node, names));
        } finally {
            disk.remove();
        }
    }

    private static String btrfs(LoopDisk disk, MountNamespace node) throws Exception {
        String device = disk.make("t");
        node.shell(
                "mkfs.btrfs -q -f --mixed $1; mount $1 $2; btrfs subvolume create $2/a; btrfs subvolume create $2/b;"
                        + " umount $2",
                device,
                disk.dir.resolve("m"));
        return device;
    }

    private static String expand(String text, Map<String, String> names) {
        String expanded = text;
        for (var name : names.entrySet()) {
            expanded = expanded.replace("$" + name.getKey(), name.getValue());
        }
        return expanded;
    }

    private static String mounts(MountNamespace node, Map<String, String> names) {
        String below = names.get("D") + "/";
        return node.table().mounts().stream()
                .filter(mount ->
                        mount.point().startsWith(below) || mount.source().equals(names.get("A")))
                .map(mount -> shortName(mount.source(), names)
                        + (mount.root().equals("/")
                                ? ""
                                : ":" + Path.of(mount.root()).getFileName())
                        + " " + mount.point().replace(below, "") + (mount.readOnly() ? " ro" : ""))
                .collect(Collectors.joining(", "));
    }

    private static String shortName(String source, Map<String, String> names) {
        return names.keySet().stream()
                .filter(name -> names.get(name).equals(source))
                .findFirst()
                .orElse(source.startsWith("/dev/loop") ? "loop" : source);
    }
}
