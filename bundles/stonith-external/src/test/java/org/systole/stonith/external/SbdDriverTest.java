package org.systole.stonith.external;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.PowerState;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Ticker;
import org.systole.testkit.FencingCalls;

/** With programs that leave and read messages in a directory in place of a disk. */
class SbdDriverTest {
    private static final String AGENT =
            """
            #!/bin/sh
            while IFS= read -r line; do
                case $line in
                action=*) action=${line#action=} ;;
                plug=*) plug=${line#plug=} ;;
                devices=*) disk=${line#devices=} ;;
                disks-watched*) exit 1 ;;
                esac
            done
            disk=${disk%%,*}
            case $action in
            metadata) echo '<resource-agent name="fence_sbd" shortdesc="sbd"><parameters>
                <parameter name="plug" required="1" obsoletes="port"/><parameter name="devices" required="1"/>
                <parameter name="sbd_path"/></parameters><actions><action name="on"/><action name="off"/>
                <action name="status"/><action name="monitor"/></actions></resource-agent>' ;;
            off) echo off > "$disk/$plug" ;;
            on) rm -f "$disk/$plug" ;;
            status) [ -e "$disk/$plug" ] && exit 2 || exit 0 ;;
            esac
            """;

    private static final String SBD =
            """
            #!/bin/sh
            [ "$1 $3" = "-d dump" ] && cat "$2/header"
            """;

    @TempDir
    private Path place;

    private Path disk;
    private Ticker ticker;
    private FencingCalls calls;
    private Duration waited = Duration.ZERO;

    @BeforeEach
    void install() throws IOException {
        Scripts.write(place, "fence_sbd", AGENT, "rwxr-xr-x");
        Path sbd = Scripts.write(place, "sbd", SBD, "rwxr-xr-x");
        disk = disk("disk", "45fb6ac5", 20);
        ticker = new Ticker() {
            @Override
            public long nanos() {
                return System.nanoTime() + waited.toNanos();
            }

            @Override
            public void pause(Duration duration) {
                waited = waited.plus(duration);
            }
        };
        InstalledPrograms programs = new InstalledPrograms(List.of(place), List.of(), new Run(), ticker);
        calls = new FencingCalls(
                programs.drivers().get("fence_sbd"),
                Map.of("devices", disk.toString(), "sbd_path", sbd.toString()),
                Duration.ofSeconds(120));
    }

    private Path disk(String name, String uuid, int msgwait) throws IOException {
        Path made = Files.createDirectory(place.resolve(name));
        Files.writeString(
                made.resolve("header"),
                "Header version     : 2.1\nUUID               : " + uuid + "\nTimeout (watchdog) : " + msgwait / 2
                        + "\nTimeout (msgwait)  : " + msgwait + "\n");
        return made;
    }

    @Test
    void aNodeThatReadsItsMailboxIsOffWhenMsgwaitIsOver() throws Exception {
        FencingCalls known = calls.with("disks-watched-by-sbd", "0000 45fb6ac5");
        for (int time = 1; time <= 2; time++) {
            waited = Duration.ZERO;
            assertThat(known.off("node2"))
                    .isInstanceOfSatisfying(Outcome.Confirmed.class, done -> assertThat(done.observed())
                            .containsOnly(Map.entry("node2", PowerState.OFF)));
            assertThat(waited).as("time %s", time).isGreaterThanOrEqualTo(Duration.ofSeconds(20));
        }
        assertThat(known.on("node2")).isInstanceOf(Outcome.Confirmed.class);
    }

    @Test
    void anOrderThatNobodyIsKnownToReadConfirmsNothing() throws Exception {
        for (FencingCalls unknown : List.of(calls, calls.with("disks-watched-by-sbd", "0000"))) {
            assertThat(unknown.off("node2"))
                    .isInstanceOfSatisfying(Outcome.Unknown.class, done -> assertThat(done.reason())
                            .contains("slot of [node2]", disk.toString(), "start sbd"));
        }
        assertThat(disk.resolve("node2")).exists();
    }

    @Test
    void everyDiskOfTheDeviceHasToBeWatchedAndTheLongestMsgwaitCounts() throws Exception {
        Path other = disk("other", "77aa", 40);
        FencingCalls both = calls.with("devices", disk + "," + other);
        assertThat(both.with("disks-watched-by-sbd", "45fb6ac5").off("node2")).isInstanceOf(Outcome.Unknown.class);
        waited = Duration.ZERO;
        assertThat(both.with("disks-watched-by-sbd", "45fb6ac5 77aa").off("node2"))
                .isInstanceOf(Outcome.Confirmed.class);
        assertThat(waited).isGreaterThanOrEqualTo(Duration.ofSeconds(40));
    }

    @Test
    void nothingIsOrderedWhereTheTimeIsTooShortOrNobodyKnowsIt() throws Exception {
        assertThat(calls.within(Duration.ofSeconds(22)).off("node2"))
                .isInstanceOfSatisfying(Outcome.Failed.class, failed -> assertThat(failed.reason())
                        .contains("msgwait of the disk is 20 s", "only 22 s", "pcmk_off_timeout=30s"));
        Files.delete(disk.resolve("header"));
        assertThat(calls.off("node2"))
                .isInstanceOfSatisfying(Outcome.Failed.class, failed -> assertThat(failed.reason())
                        .contains("the header of " + disk + " cannot be read"));
        assertThat(disk.resolve("node2")).doesNotExist();
    }

    /** The real {@code sbd message} returns only after msgwait. */
    @Test
    void theOrderItselfMayTakeMsgwait() throws Exception {
        List<Duration> limits = new ArrayList<>();
        CommandRunner recording = (command, limit) -> {
            limits.add(limit);
            return new Run().run(command, limit);
        };
        InstalledPrograms programs = new InstalledPrograms(List.of(place), List.of(), recording, ticker);
        FencingCalls timed =
                new FencingCalls(programs.drivers().get("fence_sbd"), calls.parameters(), Duration.ofSeconds(31));

        assertThat(timed.with("disks-watched-by-sbd", "45fb6ac5").off("node2")).isInstanceOf(Outcome.Confirmed.class);
        assertThat(limits.get(limits.size() - 2)).as("the limit of off").isEqualTo(Duration.ofSeconds(31));
    }
}
