package org.systole.core.node.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.registry.CallTarget;
import org.systole.core.status.PluginCrash;
import org.systole.core.status.PluginCrash.Evidence;

class SuspensionRulesTest {
    static PluginCrash crash(String kind, String operation, String process, Evidence evidence) {
        return new PluginCrash(kind, "t", operation, "a", "demo", "abc", "node1", process, evidence, 1000);
    }

    @ParameterizedTest
    @CsvSource({
        // kind, operation, evidence, crashes, can lose a node, seconds since, suspended
        "notifier, deliver, CRASH, 1, true, 9999, true",
        "notifier, deliver, SILENCE, 1, false, 0, false",
        "notifier, deliver, SILENCE, 2, false, 60, true",
        "notifier, deliver, SILENCE, 2, false, 120, false",
        "notifier, metadata, EXIT, 2, false, 0, false",
        "agent, start, CRASH, 1, false, 9999, true",
        "agent, start, CRASH, 1, true, 1, true",
        "agent, start, CRASH, 1, true, 60, false",
        "agent, start, CRASH, 2, true, 60, true",
        "agent, start, EXIT, 1, true, 60, true",
        "agent, monitor, CRASH, 1, true, 60, true",
        "agent, monitor, CRASH, 1, true, 300, false",
        "agent, monitor, CRASH, 1, false, 9999, true",
        "agent, monitor, CRASH, 2, true, 9999, true",
        "agent, monitor, EXIT, 1, true, 9999, true",
        "agent, liveness, CRASH, 1, true, 300, false",
        "agent, stop, EXIT, 2, false, 0, false",
        "agent, demote, EXIT, 2, false, 0, false",
        "fencing driver, status, CRASH, 1, true, 60, true",
        "fencing driver, on, EXIT, 2, false, 0, false",
        "fencing driver, poll, EXIT, 2, false, 0, false"
    })
    void decides(
            String kind, String operation, Evidence evidence, int count, boolean spare, long age, boolean suspended) {
        List<PluginCrash> crashes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            crashes.add(crash(kind, operation, "p" + i, evidence));
        }
        SuspensionRules rules = new SuspensionRules(crashes, spare, 1000 + age);
        CallTarget call = new CallTarget(kind, "t", operation, "a");

        assertThat(rules.cause(call, "abc").isPresent()).isEqualTo(suspended);
        assertThat(rules.cause(call, "updated")).isEmpty();
    }

    @Test
    void otherAlertsOfTheNotifierWaitOnlyWhileQuorumIsAtRisk() {
        List<PluginCrash> crashes = List.of(
                crash("notifier", "deliver", "p", Evidence.CRASH), crash("agent", "start", "p", Evidence.CRASH));
        CallTarget alert = new CallTarget("notifier", "t", "deliver", "b");

        assertThat(new SuspensionRules(crashes, false, 2000).cause(alert, "abc"))
                .isPresent();
        assertThat(new SuspensionRules(crashes, true, 2000).cause(alert, "abc")).isEmpty();
        assertThat(new SuspensionRules(crashes, false, 2000).cause(new CallTarget("agent", "t", "start", "b"), "abc"))
                .isEmpty();
    }

    @Test
    void aCrashOfADeviceCheckDoesNotSuspendFencing() {
        SuspensionRules rules =
                new SuspensionRules(List.of(crash("fencing driver", "status", "p", Evidence.EXIT)), false, 1000);

        assertThat(rules.cause(new CallTarget("fencing driver", "t", "monitor", "a"), "abc"))
                .isPresent();
        assertThat(rules.cause(new CallTarget("fencing driver", "t", "off", "a"), "abc"))
                .isEmpty();
    }
}
