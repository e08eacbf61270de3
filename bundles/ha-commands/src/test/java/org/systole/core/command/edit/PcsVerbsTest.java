package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeTerminal;

/** Lines as the guides for pcs write them. */
class PcsVerbsTest {
    private final EditedCluster cluster = new EditedCluster().withUnits("a", "b", "c");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    constraint colocation add a with b -INFINITY | constraint config --full | score=-INFINITY
    constraint colocation add a with b -5 | constraint list | score=-5
    constraint location a rule score=-INFINITY not_defined ping or ping lt integer 1 | constraint show | boolean-op=or score=-INFINITY
    constraint location a rule #uname eq node1 and ( date gt 2030-01-01 or date-spec hours=9-16 ) | constraint show | hours=9-16
    constraint order set a b sequential=false set c setoptions kind=Optional | constraint list | kind=Optional: a b c
    constraint colocation set a b | constraint list | score=INFINITY: a b
    resource defaults update resource-stickiness=50 | resource defaults | resource-stickiness=50
    resource op defaults timeout=40s | resource op defaults config | timeout=40s
    resource group add g a;resource group add g b c --before a | group list | group g: b c a
    group add g a b c;group add g a b --after c | group list | group g: c a b
    group add g a b c;resource group remove g b | group list | group g: a c
    resource unmanage a b | resource config b | is-managed=false
    group add g a b;resource unmanage g;resource manage a | resource show a | is-managed=true
    resource meta a priority=3 | resource show a | priority=3
    resource clone a | clone list | a-clone
    resource ban a node1 lifetime=PT1H | constraint show | date_expression
    stonith create p fence_x;stonith level add 1 node1 p | stonith level config | index=1 target=node1 devices=p
    stonith create p fence_x;stonith level add 2 attrib%rack=7 p | stonith level | target-attribute=rack target-value=7
    """)
    void haveTheirEffect(String changes, String query, String expected) {
        cluster.run(changes.split(";", -1));

        assertThat(cluster.run(query)).contains(expected);
    }

    @Test
    void clearUndoesABan() {
        assertThat(cluster.run("resource ban a node1", "resource clear a", "constraint list"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    cluster verify | systole verify
    resource debug-start a | crm_resource --force-start
    constraint location a rule x eq 1 or y eq 1 and z eq 1 | use parentheses
    constraint location a rule x is 1 | lacks lt, gt
    stonith level add 1 node9 p | unknown node node9
    stonith level add 1 node1 absent | absent
    resource cleanup a nod=node1 | unexpected argument
    resource disable a absent | absent
    -f other.xml resource delete a | --file does not apply
    """)
    void othersAreRefusedWithARemedy(String line, String expected) {
        assertThat(cluster.refusal(line)).contains(expected);
    }

    @Test
    void aRandomRuleIsStoredOrRefusedButNeverAnInternalError() {
        List<String> tokens = List.of(
                "x eq 1", "defined x", "date lt 2030-01-01", "date-spec", "days=1", "and", "or", "(", ")", "eq", "\"");
        Random random = new Random(1);
        Set<ExitCode> codes = EnumSet.noneOf(ExitCode.class);
        for (int round = 0; round < 300; round++) {
            String rule = random.ints(1 + random.nextInt(5), 0, tokens.size())
                    .mapToObj(tokens::get)
                    .collect(Collectors.joining(" "));
            codes.add(cluster.execute("constraint location a rule " + rule, new FakeTerminal()));
        }
        assertThat(codes).contains(ExitCode.OK, ExitCode.USAGE).doesNotContain(ExitCode.SOFTWARE);
    }
}
