package org.systole.cib.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.view.RebootTurn;
import org.systole.cib.view.RebootTurn.Phase;
import org.systole.cib.view.Turns;

/** Requests are made from one document and applied to a later one, as when several nodes ask at once. */
class RebootTurnChangesTest {
    private static final String DRILL = "<rsc_location id='cli-drill-%s' rsc='web' node='a' score='1'/>";

    private final Element start = parse("""
            <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
              <crm_config/>
              <nodes><node id="1" uname="a"/><node id="2" uname="b"/><node id="3" uname="c"/></nodes>
              <resources><primitive id="web" class="lsb" type="web"/></resources><constraints/>
            </configuration><status/></cib>""");
    private Element cib = start;

    private static Element parse(String text) {
        try {
            return Xml.parse("test", text);
        } catch (Xml.Malformed e) {
            throw new AssertionError(e);
        }
    }

    private static RebootTurn turn(String node, String domain) {
        return new RebootTurn(node, Phase.MOVING, domain, "boot", "7-9", Instant.ofEpochSecond(100), "");
    }

    private static RebootTurnChanges from(Element document) {
        return new RebootTurnChanges(document.childOrEmpty("configuration"), "root");
    }

    private static CibRequest request(CibRequest.Operation operation, String xml) {
        return new CibRequest(operation, "", Optional.of(parse(xml)), "root", "test", "");
    }

    /** Returns the refusal, or an empty text. */
    private String apply(CibRequest request) {
        Outcome outcome = CibChanges.apply(cib, request);
        if (outcome instanceof Outcome.Changed changed) {
            cib = changed.cib();
        }
        return outcome instanceof Outcome.Refused refused ? refused.sentence() : "";
    }

    private Turns turns() {
        return Turns.of(cib.childOrEmpty("configuration"));
    }

    @Test
    void onlyOneNodeOfADomainGetsTheTurn() {
        assertThat(apply(from(start).store(turn("a", "one")))).isEmpty();
        assertThat(apply(from(start).store(turn("b", "one")))).contains("a is moving its services");
        assertThat(apply(from(start).store(turn("a", "one")))).contains("already exists");
        assertThat(apply(from(start).store(turn("c", "two")))).isEmpty();

        assertThat(turns().reboots()).containsExactly(turn("a", "one"), turn("c", "two"));
    }

    @Test
    void aFailureHaltsAllDomainsButLetsOtherTurnsFinish() {
        apply(from(cib).store(turn("a", "one")));
        apply(from(cib).store(turn("b", "two")));
        apply(from(cib).store(turn("a", "one").failed("exit 1")));

        assertThat(apply(from(cib).store(turn("c", "three")))).contains("the reboot of a has failed: exit 1");
        assertThat(apply(from(cib).release("b", ""))).isEmpty();
    }

    @Test
    void drillsAndRebootsExcludeEachOther() {
        assertThat(apply(request(CibRequest.Operation.CREATE, DRILL.formatted("x"))))
                .isEmpty();
        assertThat(apply(request(CibRequest.Operation.CREATE, DRILL.formatted("y"))))
                .contains("a drill is in progress");
        assertThat(apply(from(start).store(turn("a", "one")))).contains("a drill is in progress");

        apply(request(CibRequest.Operation.DELETE, DRILL.formatted("x")));
        assertThat(apply(from(start).store(turn("a", "one")))).isEmpty();
        assertThat(apply(request(CibRequest.Operation.CREATE, DRILL.formatted("x"))))
                .contains("a is moving");
    }

    @Test
    void aChangeThatMissedAnotherOneIsRefused() {
        apply(from(cib).store(turn("a", "one")));
        Element moving = cib;
        apply(from(cib).store(turn("a", "one").failed("exit 1")));

        assertThat(apply(from(moving).release("a", ""))).contains("concurrent update");
        assertThat(apply(from(moving).store(turn("a", "other")))).contains("concurrent update");

        apply(from(cib).release("a", ""));
        assertThat(cib.child("configuration")).isEqualTo(start.child("configuration"));
    }

    @Test
    void aReleaseKeepsWhatAnOperatorHasAddedToTheSet() {
        apply(from(cib).store(turn("a", "one")));
        apply(request(
                CibRequest.Operation.MODIFY,
                "<instance_attributes id='nodes-1-systole-reboot'><nvpair id='s' name='standby' value='on'/>"
                        + "</instance_attributes>"));

        assertThat(apply(from(cib).release("a", ""))).isEmpty();
        assertThat(turns().reboots()).isEmpty();
        assertThat(Xml.compact(cib)).contains("standby");
        assertThat(apply(from(cib).store(turn("a", "one")))).isEmpty();
    }

    @Test
    void aTurnIsNeitherExportedNorChangedByAFileOrARollback() {
        apply(from(cib).store(turn("a", "one")));
        Element with = cib.childOrEmpty("configuration");
        Element without = start.childOrEmpty("configuration");

        assertThat(Authorship.exported(with)).isEqualTo(without);
        assertThat(RebootTurnChanges.withoutTurns(with)).isEqualTo(without);
        for (SettingRetention.Source source :
                new SettingRetention.Source[] {SettingRetention.Source.FILE, SettingRetention.Source.HISTORY}) {
            assertThat(new SettingRetention(with, without, source).configuration())
                    .isEqualTo(with);
            assertThat(new SettingRetention(without, with, source).configuration())
                    .isEqualTo(without);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cib", "configuration", "nodes", "node", "constraints"})
    void aReplacementNeitherEndsNorRevivesATurn(String part) {
        CibRequest drill = request(CibRequest.Operation.CREATE, DRILL.formatted("x"));
        for (CibRequest taking : List.of(drill, from(start).store(turn("a", "one")))) {
            cib = start;
            apply(taking);
            Element during = cib;
            Turns taken = turns();

            assertThat(replace(part, start)).isEmpty();
            assertThat(turns()).isEqualTo(taken);

            cib = start;
            assertThat(replace(part, during)).isEmpty();
            assertThat(cib.child("configuration")).isEqualTo(start.child("configuration"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cib", "configuration", "nodes", "constraints"})
    void aMergeOfAnOldDocumentRevivesNoTurn(String part) {
        CibRequest drill = request(CibRequest.Operation.CREATE, DRILL.formatted("x"));
        for (CibRequest taking : List.of(drill, from(start).store(turn("a", "one")))) {
            cib = start;
            apply(taking);
            Element during = cib;

            for (var merge : List.of(CibRequest.Operation.MODIFY, CibRequest.Operation.MODIFY_OR_CREATE)) {
                cib = start;
                assertThat(send(merge, part, during)).isEmpty();
                assertThat(cib.child("configuration")).isEqualTo(start.child("configuration"));
            }
        }
    }

    private String replace(String part, Element document) {
        return send(CibRequest.Operation.REPLACE, part, document);
    }

    private String send(CibRequest.Operation operation, String part, Element document) {
        Optional<Element> payload = Stream.concat(Stream.of(document.with("epoch", "9")), document.descendants())
                .filter(element -> element.name().equals(part))
                .findFirst();
        return apply(new CibRequest(operation, "", payload, "root", "cibadmin", ""));
    }

    @Test
    void aBackupOmitsADrill() {
        apply(request(CibRequest.Operation.CREATE, DRILL.formatted("x")));

        assertThat(RebootTurnChanges.withoutTurns(cib.childOrEmpty("configuration")))
                .isEqualTo(start.childOrEmpty("configuration"));
    }

    @Test
    void aDamagedValueIsReadExactlyOrCountsAsAFailure() {
        Random random = new Random(58);
        for (int i = 0; i < 2000; i++) {
            RebootTurn turn =
                    random.nextBoolean() ? turn("a", "one") : turn("a", "one").failed("exit 1 of 2");
            assertThat(RebootTurn.parse("a", turn.value())).isEqualTo(turn);

            StringBuilder text = new StringBuilder(turn.value());
            text.insert(random.nextInt(text.length()), " x9\n-".charAt(random.nextInt(5)));
            RebootTurn read = RebootTurn.parse("a", text.toString());
            assertThat(read.phase() == Phase.FAILED || read.value().contentEquals(text))
                    .as(text.toString())
                    .isTrue();
        }
    }
}
