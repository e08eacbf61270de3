package org.systole.stonith.sbd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.Request;
import org.systole.api.fencing.MailboxDriver;
import org.systole.api.fencing.MailboxDriver.Message;
import org.systole.api.process.Command;
import org.systole.testkit.NeedsRoot;

/** The driver and Debian's sbd share a disk through two loop devices, which have separate page caches. */
@NeedsRoot(programs = {"sbd", "losetup"})
class SbdProgramTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final SbdDriver driver = new SbdDriver();
    private final List<String> loops = new ArrayList<>();

    @TempDir
    Path directory;

    private static String run(Command command) throws InterruptedException {
        Command.Completed result = command.run(LIMIT);
        assertThat(result.ok()).as(result.summary()).isTrue();
        return result.out().strip();
    }

    private String sbd(String arguments) throws InterruptedException {
        return run(Command.of("sbd", "-R", "-d", loops.get(0)).and(arguments.split(" ")));
    }

    @AfterEach
    void detach() throws InterruptedException {
        for (String loop : loops) {
            run(Command.of("losetup", "-d", loop));
        }
    }

    @ParameterizedTest
    @CsvSource({"512, reset, RESET", "4096, off, POWER_OFF", "512, crashdump, CRASH_DUMP"})
    void eachReadsWhatTheOtherWrites(String sectorSize, String command, Message message) throws Exception {
        Path image = Files.write(directory.resolve("disk"), new byte[4 << 20]);
        while (loops.size() < 2) {
            loops.add(run(Command.of("losetup", "-b", sectorSize, "-f", "--show", image.toString())));
        }
        String disk = loops.get(1);
        Map<String, String> parameters = new TreeMap<>(Map.of("devices", disk));
        sbd("-4 1 create");
        sbd("allocate THEIRS");
        // The kernel keeps the page cache of a disk only while it is open.
        try (InputStream cached = Files.newInputStream(Path.of(disk))) {
            MailboxDriver.Reading ours = driver.poll(parameters, disk, "ours", Set.of());
            assertThat(ours.messageWait()).hasSeconds(1);
            assertThat(sbd("dump")).contains(ours.id().replace("/1/ours", ""));
            assertThat(cached.readAllBytes()).isNotEmpty();
            sbd("message ours " + command);
            assertThat(driver.poll(parameters, disk, "ours", Set.of(ours.id())).message())
                    .isEqualTo(message);

            parameters.put(
                    MailboxDriver.ARMED,
                    driver.poll(parameters, disk, "theirs", Set.of()).id());
            parameters.put(MailboxDriver.REBOOT, String.valueOf(message == Message.RESET));
            parameters.put("crashdump", String.valueOf(message == Message.CRASH_DUMP));
            assertThat(driver.fence(new Request(Kind.OFF, List.of("theirs"), parameters, LIMIT)))
                    .isInstanceOf(Outcome.Confirmed.class);
            assertThat(sbd("list")).hasLineCount(2).contains("THEIRS\t" + command + "\tsystole", "ours\t" + command);
        }
    }

    @Test
    void anythingButABlockDeviceIsRefused() {
        assertThatThrownBy(() -> new DirectBlockAccess().read(directory.toString(), 512))
                .hasMessage("it is not a block device");
        assertThatThrownBy(() -> new DirectBlockAccess().read(directory + "/missing", 512))
                .hasMessage("it does not exist");
    }
}
