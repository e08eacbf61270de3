package org.systole.agent.ocf;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.ResourceAgentContract;

/** With a stand-in for systemctl: where tests run, process 1 is not systemd. It keeps a unit's state in a file. */
class SystemdAgentTest implements ResourceAgentContract {
    private static final String SYSTEMCTL = """
            d=%s
            case "$1 $3$2" in
            "show "*) rm $d/busy 2>/dev/null && { echo "Connection reset by peer" >&2; exit 1; }
              [ -e $d/load ] && l=$(cat $d/load) || l=loaded
              echo "LoadState=$l"; echo "ActiveState=$(cat $d/active)"; echo "SubState=sub"; cat $d/more 2>/dev/null; echo "Result=$(cat $d/result)"
              [ -e $d/next ] && mv $d/next $d/active; exit 0;;
            "start "*) cat $d/onstart > $d/active; [ -e $d/soon ] && mv $d/soon $d/next
              [ "$(cat $d/active)" = failed ] && { echo "Job failed." >&2; exit 1; }; exit 0;;
            "stop "*) cat $d/onstop > $d/active; echo "$*" > $d/stopped; exit 0;;
            "daemon-reload "*) ls $d/run/* > $d/read; exit 0;;
            "is-system-running "*) cat $d/machine; exit 1;;
            "is-enabled "*) cat $d/enabled-$2 2>/dev/null || cat $d/enabled; exit 0;;
            esac
            exit 9
            """;

    @TempDir
    Path dir;

    private Scripts scripts;
    private AgentCalls calls;

    @BeforeEach
    void setUp() throws Exception {
        scripts = new Scripts(dir);
        Path systemctl = scripts.write("systemctl", SYSTEMCTL.formatted(dir));
        Files.writeString(dir.resolve("web.service"), "[Unit]\n");
        state("active", "inactive");
        state("result", "success");
        state("onstart", "active");
        state("onstop", "inactive");
        state("enabled", "disabled");
        state("machine", "degraded");
        Files.createDirectory(dir.resolve("run"));
        calls = new AgentCalls(
                new SystemdAgent("web.service", systemctl.toString(), dir.resolve("run"), scripts.surroundings()),
                Map.of());
    }

    @Override
    public AgentCalls calls() {
        return calls;
    }

    @Override
    public boolean runs() throws Exception {
        return Files.readString(dir.resolve("active")).strip().equals("active");
    }

    /** The catalogue registers it. */
    @Override
    @Test
    public void isRegisteredForItsTypes() throws Exception {
        assertThat(scripts.registered(
                        "systemctl = " + scripts.file("systemctl") + "\nsystemd_units = " + dir.toRealPath()))
                .contains("systemd:web");
    }

    private void state(String name, String value) throws Exception {
        Files.writeString(dir.resolve(name), value);
    }

    @Test
    void hasSystemdLeaveTheUnitToTheClusterWhileItRunsThere() throws Exception {
        Path dropIn = dir.resolve("run/web.service.d/50-systole.conf");

        assertThat(calls.start().status()).isEqualTo(Status.OK);
        assertThat(dropIn).content().contains("[Unit]\nBefore=systole.service\n[Service]\nRestart=no\n");
        assertThat(dir.resolve("read")).content().contains("50-systole.conf");

        Files.delete(dir.resolve("read"));
        assertThat(calls.start().status()).isEqualTo(Status.OK);
        assertThat(dir.resolve("read")).as("nothing to read again").doesNotExist();

        assertThat(calls.stop().status()).isEqualTo(Status.OK);
        assertThat(dir.resolve("run")).isEmptyDirectory();
        assertThat(dir.resolve("read")).exists();
        assertThat(dir.resolve("stopped")).hasContent("stop web.service");
    }

    @Test
    void waitsForNothingThatWaitsForTheNodeWhileTheMachineShutsDown() throws Exception {
        state("active", "active");
        state("machine", "stopping");

        assertThat(calls.stop().status()).isEqualTo(Status.OK);
        assertThat(dir.resolve("stopped")).hasContent("stop --job-mode=ignore-dependencies web.service");
    }

    @Test
    void startsAUnitAlsoWhereSystemdCannotBeTold() throws Exception {
        Files.writeString(dir.resolve("run/web.service.d"), "a file");

        assertThat(calls.start().status()).isEqualTo(Status.OK);
    }

    @Test
    void waitsForAUnitThatIsStillActivating() throws Exception {
        state("onstart", "activating");
        state("soon", "active");

        assertThat(calls.start().status()).isEqualTo(Status.OK);
    }

    @Test
    void saysThatAUnitDoesNotComeUp() throws Exception {
        state("onstart", "failed");
        assertThat(calls.start().reason())
                .contains("web.service is failed (sub) after its start: Job failed.")
                .contains("journalctl -u web.service");
        state("onstart", "activating");
        state("active", "inactive");
        assertThat(calls.within(Duration.ofSeconds(2)).start().reason()).contains("is activating");
    }

    @Test
    void repeatsAQueryThatFails() throws Exception {
        state("active", "active");
        state("busy", "");

        assertThat(calls.monitor().status()).isEqualTo(Status.OK);
        assertThat(dir.resolve("busy")).doesNotExist();
    }

    @Test
    void tellsAFailedUnitFromAStoppedOne() throws Exception {
        state("active", "failed");
        state("result", "signal");

        assertThat(calls.monitor().status()).isEqualTo(Status.GENERIC_ERROR);
        assertThat(calls.monitor().reason()).contains("failed (sub, signal)");
        assertThat(calls.probe().status()).isEqualTo(Status.NOT_RUNNING);
    }

    @Test
    void doesNotSucceedInStoppingWhatStays() throws Exception {
        state("active", "active");
        state("onstop", "active");

        assertThat(calls.stop().status()).isEqualTo(Status.GENERIC_ERROR);
        assertThat(calls.stop().reason()).contains("is active (sub) after its stop");
    }

    @Test
    void knowsAUnitThatIsNotThere() throws Exception {
        state("load", "not-found");

        assertThat(calls.start().status()).isEqualTo(Status.NOT_INSTALLED);
        assertThat(calls.stop().status()).isEqualTo(Status.OK);
        assertThat(calls.probe().status()).isEqualTo(Status.NOT_RUNNING);
    }

    @Test
    void warnsOfAUnitThatSystemdStartsByItself() throws Exception {
        assertThat(calls.validate().status()).isEqualTo(Status.OK);
        state("enabled", "enabled");
        assertThat(calls.validate().reason()).contains("systemctl disable web.service");
    }

    @Test
    void warnsOfAnEnabledSocketThatStartsTheService() throws Exception {
        state("more", "TriggeredBy=web.socket\n");
        assertThat(calls.validate().status()).isEqualTo(Status.OK);
        state("enabled-web.socket", "enabled");
        assertThat(calls.validate().reason()).contains("systemctl disable web.socket");
    }

    @Test
    void doesNotSucceedInStoppingAUnitThatKeepsItsJob() throws Exception {
        state("more", "Job=17\n");

        assertThat(calls.within(Duration.ofSeconds(1)).stop().status()).isEqualTo(Status.GENERIC_ERROR);
    }

    @Test
    void aTemplateWithoutAnInstanceCannotStart() throws Exception {
        AgentCalls template =
                new AgentCalls(new SystemdAgent("web@.service", "/bin/false", dir, scripts.surroundings()), Map.of());

        assertThat(template.start().status()).isEqualTo(Status.NOT_CONFIGURED);
        assertThat(template.start().reason()).contains("name an instance, such as web@main.service");
        assertThat(template.probe().status()).isEqualTo(Status.NOT_RUNNING);
        assertThat(template.stop().status()).isEqualTo(Status.OK);
    }

    @Test
    void saysThatSystemdDoesNotAnswer() throws Exception {
        scripts.write("systemctl", "echo 'System has not been booted with systemd' >&2; exit 1");

        assertThat(calls.stop().status()).isEqualTo(Status.GENERIC_ERROR);
        assertThat(calls.monitor().reason()).contains("has not been booted with systemd");
    }
}
