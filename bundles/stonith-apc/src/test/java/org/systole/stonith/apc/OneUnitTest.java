package org.systole.stonith.apc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.powerstrip.Access;
import org.systole.powerstrip.Family;
import org.systole.powerstrip.Front.Dialect;
import org.systole.powerstrip.Settings;
import org.systole.testkit.FencingCalls;

/** The unit of a chain that parameter {@code switch} names, by every way to a strip. */
class OneUnitTest {
    private static StripBench bench(String way) throws Exception {
        if (way.equals("ssh")) {
            return StripBench.chainedConsole();
        }
        Settings chained = Settings.of(Family.MASTERSWITCH_PLUS, 8)
                .units(2)
                .name("1:5", "db")
                .name("2:6", "db");
        return StripBench.v1(chained, "1:2", "2:3");
    }

    private static List<String> off(StripBench bench) {
        return List.of("1:2", "1:3", "1:5", "2:2", "2:3", "2:6").stream()
                .filter(outlet -> !bench.isOn(outlet))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh", "snmp"})
    void aNumberIsAnOutletOfTheUnitNamed(String way) throws Exception {
        try (StripBench bench = bench(way)) {
            assertThat(bench.calls().with("switch", "2").off("3")).isInstanceOf(Outcome.Confirmed.class);
            assertThat(off(bench)).containsExactly("2:3");
            assertThat(bench.calls().with("switch", "1").off("2", "1:3")).isInstanceOf(Outcome.Confirmed.class);
            assertThat(off(bench)).containsExactly("1:2", "1:3", "2:3");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh", "snmp"})
    void anOutletOfAnotherUnitIsRefused(String way) throws Exception {
        try (StripBench bench = bench(way)) {
            assertThat(bench.calls().with("switch", "2").off("1:3"))
                    .isInstanceOfSatisfying(
                            Outcome.Failed.class,
                            failed -> assertThat(failed.reason()).contains("plug '1:3'", "unit 2", "parameter switch"));
            assertThat(bench.calls().with("switch", "3").off("3")).isInstanceOf(Outcome.Failed.class);
            assertThat(off(bench)).isEmpty();
        }
    }

    @Test
    void aNameStandsForOutletsOfTheUnitAlone() throws Exception {
        try (StripBench bench = bench("snmp")) {
            assertThat(bench.calls().with("switch", "2").off("db")).isInstanceOf(Outcome.Confirmed.class);
            assertThat(off(bench)).containsExactly("2:6");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"APC_V2", "APC_V3", "APC_CLI"})
    void aStripThatIsNoChainIsTheFirstUnitAndNoOther(String dialect) throws Exception {
        try (StripBench bench = StripBench.console(Dialect.valueOf(dialect))) {
            assertThat(bench.calls().with("switch", "2").off("3"))
                    .isInstanceOfSatisfying(
                            Outcome.Failed.class,
                            failed -> assertThat(failed.reason()).contains("no unit 2"));
            assertThat(bench.isOn("3")).isTrue();
            assertThat(bench.calls().with("switch", "1").off("node3")).isInstanceOf(Outcome.Confirmed.class);
            assertThat(bench.isOn("3")).isFalse();
        }
    }

    @Test
    void bySnmpAStripThatIsNoChainHasNoSecondUnit() throws Exception {
        try (StripBench bench = StripBench.rackPdu()) {
            assertThat(bench.calls().with("switch", "2").off("3")).isInstanceOf(Outcome.Failed.class);
            assertThat(bench.isOn("3")).isTrue();
            assertThat(bench.calls().with("switch", "1").off("3")).isInstanceOf(Outcome.Confirmed.class);
        }
    }

    @Test
    void aSwitchThatIsNoNumberIsNamed() throws Exception {
        try (StripBench bench = StripBench.rackPdu()) {
            assertThat(bench.calls().with("switch", "left").off("3"))
                    .isInstanceOfSatisfying(
                            Outcome.Failed.class,
                            failed -> assertThat(failed.reason()).contains("parameter switch=left"));
        }
    }

    /** Devices configured for the program {@code fence_apc}, down to its parameter names. */
    @Test
    void servesFenceApcWithItsSwitch() throws Exception {
        Settings chained = Settings.of(Family.MASTERSWITCH_PLUS, 8)
                .units(2)
                .access(new Access("", "", List.of()))
                .front(Dialect.APC_PLUS, "apc", StripBench.SSH_PASSWORD);
        try (StripBench bench = StripBench.with(chained, Map.of(), "1:3", "2:3")) {
            TreeMap<String, String> given = new TreeMap<>(
                    Map.of("ipaddr", "127.0.0.1", "login", "apc", "passwd", StripBench.SSH_PASSWORD, "switch", "2"));
            given.put("ipport", "" + bench.strip().sshPort());
            assertThat(new FencingCalls(new FenceApcDriver(), given).off("3")).isInstanceOf(Outcome.Confirmed.class);
            assertThat(bench.isOn("1:3")).isTrue();
            assertThat(bench.isOn("2:3")).isFalse();
        }
    }
}
