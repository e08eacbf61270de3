package org.systole.cib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.Outcome;
import org.systole.cib.load.CibFile;
import org.systole.cib.load.Verdict;
import org.systole.cib.malformed.Repair;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Known;
import org.systole.cib.verify.Verifier;

class DeepNestingTest {
    /** The levels around the rules: cib, configuration, constraints, rsc_location. */
    private static final int AROUND = 4;

    private static String rules(String prefix, int count) {
        return IntStream.range(0, count)
                        .mapToObj(i -> "<rule id='" + prefix + i + "' score='1'>\n")
                        .collect(Collectors.joining())
                + "<expression id='" + prefix + "e' attribute='#uname' operation='defined'/>"
                + "</rule>".repeat(count);
    }

    private static String cib(int depth) {
        return "<cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0'><configuration>"
                + "<crm_config/><nodes/><resources><primitive id='a' class='ocf' provider='x' type='Y'/></resources>"
                + "<constraints><rsc_location id='l' rsc='a'>" + rules("r", depth - AROUND - 1)
                + "</rsc_location></constraints></configuration><status/></cib>";
    }

    private static Verdict verify(String text) {
        return Verdict.of("deep.xml", CibFile.load("deep.xml", text, Known.NOTHING), false, false);
    }

    @Test
    void theLimitIs256Levels() throws Xml.Malformed {
        assertThat(Xml.parse("deep.xml", "<a>".repeat(256) + "</a>".repeat(256)).descendants())
                .hasSize(256);
        assertThatThrownBy(() -> Xml.parse("deep.xml", "<a>\n".repeat(257) + "</a>".repeat(257)))
                .hasMessageStartingWith("deep.xml:257:1: ")
                .hasMessageContaining("more than 256 levels");
        assertThat(verify(cib(256)).lines()).noneMatch(line -> line.contains("levels"));
    }

    @Test
    void verificationRefusesInOneLine() {
        Verdict verdict = verify(cib(20_000));

        assertThat(verdict.exitCode()).isEqualTo(78);
        assertThat(verdict.lines()).singleElement().asString().startsWith("deep.xml:253:1: error [too-deep] ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"<a>", "<a></b>", "<a x=y>", "<a>text"})
    void textThatIsAlsoMalformedIsRefusedInOneLine(String level) {
        String text = (level + "\n").repeat(2000);

        assertThat(verify(text).lines()).singleElement().asString().startsWith("deep.xml:257:1: error [too-deep] ");
        assertThat(Repair.repair("deep.xml", text)).isInstanceOfSatisfying(Repair.Outcome.Refused.class, refused -> {
            assertThat(refused.sentence()).startsWith("deep.xml:257:1: ");
            assertThat(refused.problems()).isEmpty();
        });
    }

    private static Outcome addRules(Element cib, String below, int count) throws Xml.Malformed {
        return CibChanges.apply(
                cib,
                new CibRequest(
                        CibRequest.Operation.CREATE,
                        "//rule[@id='" + below + "']",
                        Optional.of(Xml.parse("change", rules("s", count))),
                        "root",
                        "test",
                        ""));
    }

    @Test
    void changesCannotAddUpToADocumentThatIsTooDeep() throws Xml.Malformed {
        Element cib = Xml.parse("deep.xml", cib(200));

        assertThat(addRules(cib, "r194", 56)).isInstanceOf(Outcome.Changed.class);
        assertThat(addRules(cib, "r194", 57))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.sentence()).contains("[too-deep]", "257 levels"));
    }

    @Test
    void aStoredDocumentThatIsTooDeepIsReportedAndCanBeCorrected() throws Xml.Malformed {
        Element cib = Xml.parseStored("snapshot", cib(300));

        assertThat(Verifier.verify(cib)).extracting(Finding::code).contains("too-deep");
        assertThat(CibChanges.apply(
                        cib,
                        new CibRequest(
                                CibRequest.Operation.DELETE, "//rsc_location", Optional.empty(), "root", "test", "")))
                .isInstanceOf(Outcome.Changed.class);
    }
}
