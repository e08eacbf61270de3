package org.systole.stonith.sbd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.PowerState;
import org.systole.api.fencing.FencingDriver.Request;
import org.systole.api.fencing.MailboxDriver;
import org.systole.api.fencing.MailboxDriver.Message;
import org.systole.api.process.Ticker;

class SbdDriverTest {
    private final MemoryDisks disks = new MemoryDisks();
    private final Map<String, String> parameters = new TreeMap<>(Map.of("devices", "/a,/b,/c"));
    private final Set<String> armed = new TreeSet<>();
    private Duration waited = Duration.ZERO;
    private Runnable duringWait = () -> {};
    private final Ticker ticker = new Ticker() {
        @Override
        public long nanos() {
            return waited.toNanos();
        }

        @Override
        public void pause(Duration duration) {
            waited = waited.plus(duration);
            if (!duration.isZero()) {
                duringWait.run();
            }
        }
    };
    private SbdDriver driver;

    @TempDir
    private Path directory;

    @BeforeEach
    void arm() throws Exception {
        driver = new SbdDriver(disks, ticker, List.of(directory.resolve("sbd")));
        for (String disk : driver.disks(parameters)) {
            armed.add(driver.poll(parameters, disk, "node2", armed).id());
        }
        parameters.put(MailboxDriver.ARMED, String.join(" ", armed));
    }

    @AfterEach
    void close() {
        disks.close();
    }

    private Outcome request(Kind kind, int seconds) throws InterruptedException {
        return driver.fence(new Request(kind, List.of("node2"), parameters, Duration.ofSeconds(seconds)));
    }

    private Message message() throws Exception {
        return driver.poll(parameters, "/a", "node2", armed).message();
    }

    private void assertFailsWithoutWriting(int seconds, String reason) throws Exception {
        byte[] before = disks.contents.get("/a").clone();
        assertThat(request(Kind.OFF, seconds))
                .isInstanceOf(Outcome.Failed.class)
                .asString()
                .contains(reason);
        assertThat(disks.contents.get("/a")).isEqualTo(before);
    }

    @Test
    void confirmsAfterMessageWait() throws Exception {
        assertThat(request(Kind.STATUS, 60).observed()).containsEntry("node2", PowerState.ON);
        assertThat(request(Kind.OFF, 60)).isInstanceOf(Outcome.Confirmed.class);
        assertThat(waited).hasSeconds(20);
        assertThat(message()).isEqualTo(Message.POWER_OFF);
        assertThat(request(Kind.LIST, 60).observed()).containsOnly(Map.entry("node2", PowerState.OFF));
        assertThat(request(Kind.ON, 60)).isInstanceOf(Outcome.Failed.class);
    }

    @Test
    void aResetStaysInTheSlotUntilTheNodeArmsAgain() throws Exception {
        parameters.put(MailboxDriver.REBOOT, "true");
        request(Kind.OFF, 60);
        assertThat(request(Kind.ON, 60)).isInstanceOf(Outcome.Confirmed.class);
        assertThat(message()).isEqualTo(Message.RESET);
        armed.clear();
        assertThat(message()).isEqualTo(Message.NONE);
    }

    @Test
    void aNameWithoutASlotHasNoStatus() throws Exception {
        assertThat(driver.fence(new Request(Kind.STATUS, List.of("other"), parameters, Duration.ofMinutes(1))))
                .asString()
                .contains("no slot for other; the slots are [node2]");
    }

    @Test
    void oneOfThreeDisksMayHang() throws Exception {
        disks.hanging.add("/b");
        assertThat(request(Kind.OFF, 60)).isInstanceOf(Outcome.Confirmed.class);
        assertThat(request(Kind.MONITOR, 60)).isInstanceOf(Outcome.Confirmed.class);
    }

    @Test
    void twoOfThreeMayNot() throws Exception {
        disks.hanging.add("/b");
        disks.contents.remove("/c");
        assertFailsWithoutWriting(1, "/b: it does not respond");
        assertThat(request(Kind.MONITOR, 1)).isInstanceOf(Outcome.Failed.class);
    }

    @Test
    void ofTwoDisksBothAreNeeded() throws Exception {
        parameters.put("devices", "/a;/b");
        disks.contents.remove("/b");
        assertFailsWithoutWriting(60, "needs 2 of 2 disks");
    }

    @Test
    void twoPathsToOneDiskAreNoMajority() throws Exception {
        parameters.put("devices", "/a,/b");
        disks.contents.put("/b", disks.contents.get("/a"));
        assertFailsWithoutWriting(60, "same disk");
    }

    @Test
    void aTargetThatIsNotArmedIsNotConfirmed() throws Exception {
        parameters.put(MailboxDriver.ARMED, "");
        assertFailsWithoutWriting(60, "node2 is not known to watch it");
        parameters.remove(MailboxDriver.ARMED);
        assertThat(request(Kind.OFF, 60)).isInstanceOf(Outcome.Unknown.class);
    }

    @Test
    void aTargetThatWatchesThreeDisksIsNotFencedThroughOne() throws Exception {
        parameters.put("devices", "/a");
        assertFailsWithoutWriting(60, "not known to watch");
    }

    @Test
    void aTargetWithTheSbdDaemonIsConfirmed() throws Exception {
        parameters.put(MailboxDriver.ARMED, String.join(" ", armed).replace("/2/node2", ""));
        assertThat(request(Kind.OFF, 60)).isInstanceOf(Outcome.Confirmed.class);
    }

    @Test
    void aShortTimeoutIsRefusedWithTheRemedy() throws Exception {
        assertFailsWithoutWriting(24, "set pcmk_off_timeout=30s");
    }

    @Test
    void aPartialWriteHasAnUnknownOutcome() throws Exception {
        disks.readOnly.addAll(List.of("/b", "/c"));
        assertThat(request(Kind.OFF, 60)).isInstanceOf(Outcome.Unknown.class);
    }

    @Test
    void soHasAMessageThatWasClearedDuringTheWait() throws Exception {
        Map<String, byte[]> cleared = Map.of(
                "/a",
                disks.contents.get("/a").clone(),
                "/b",
                disks.contents.get("/b").clone());
        duringWait = () -> disks.contents.putAll(cleared);
        assertThat(request(Kind.OFF, 60))
                .isInstanceOf(Outcome.Unknown.class)
                .asString()
                .contains("overwritten");
    }

    @Test
    void noSlotIsAllocatedOnAForeignOrFullDiskOrForAnInvalidName() throws Exception {
        disks.contents.put("/b", new byte[4096]);
        assertThatThrownBy(() -> driver.poll(parameters, "/b", "node1", armed)).hasMessageContaining("no SBD header");
        assertThat(disks.contents.get("/b")).containsOnly(0);
        assertThatThrownBy(() -> driver.poll(parameters, "/a", "x".repeat(64), armed))
                .hasMessageContaining("pcmk_host_map");
        for (String node : List.of("x", "y", "z")) {
            driver.poll(parameters, "/a", node, armed);
        }
        assertThatThrownBy(() -> driver.poll(parameters, "/a", "node1", armed)).hasMessageContaining("no free slot");
    }

    @Test
    void aDaemonThatWatchesThreeDisksIsNotFencedThroughOne() throws Exception {
        parameters.put(MailboxDriver.ARMED, String.join(" ", armed).replace("/2/node2", ""));
        parameters.put("devices", "/a");

        assertFailsWithoutWriting(60, "its sbd daemon watches 3 disks");
    }

    /** {@code sbd message NODE clear} records its sender; the daemon's start at boot does not. */
    @ParameterizedTest
    @CsvSource({"admin-host, false", "'', true"})
    void aDaemonsSlotMayBeClearedOnlyByItsReboot(String sender, boolean confirmed) throws Exception {
        parameters.put(MailboxDriver.ARMED, String.join(" ", armed).replace("/2/node2", ""));
        int sector = new SbdDisk(disks, "/a").mailbox("node2").slot().mailboxSector();
        byte[] cleared = Arrays.copyOf(("\0" + sender).getBytes(StandardCharsets.US_ASCII), 512);
        duringWait = () ->
                disks.contents.values().forEach(disk -> ByteBuffer.wrap(disk).put(sector * 512, cleared));
        assertThat(request(Kind.OFF, 60)).isInstanceOf(confirmed ? Outcome.Confirmed.class : Outcome.Unknown.class);
    }

    @Test
    void aMessageToADaemonMustBeReadBackAfterTheWrite() throws Exception {
        parameters.put(MailboxDriver.ARMED, String.join(" ", armed).replace("/2/node2", ""));
        disks.discardingWrites.addAll(List.of("/a", "/b"));
        assertThat(request(Kind.OFF, 60)).isInstanceOf(Outcome.Unknown.class);
    }

    @Test
    void aDaemonsDiskCountsWhileItsWatcherIsDown() throws Exception {
        Files.writeString(directory.resolve("sbd"), "SBD_DEVICE=\"/a;/b\"\n");
        parameters.put(
                MailboxDriver.ARMED, new SbdDisk(disks, "/a").readAll().uuid().toString());
        parameters.put("devices", "/a");
        assertFailsWithoutWriting(60, "its sbd daemon watches 2 disks");
    }
}
