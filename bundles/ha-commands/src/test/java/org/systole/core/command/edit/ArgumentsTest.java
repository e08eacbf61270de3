package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.ResourceTree;

class ArgumentsTest {
    private final EditedCluster cluster = new EditedCluster().withUnits("a", "b", "c");

    @Test
    void aSecretComesFromStandardInputAndIsNeverShown() {
        assertThat(cluster.run("resource create ip Address ip=1 password=-")).doesNotContain("from input");
        assertThat(cluster.snapshot().cib().toString()).contains("value=\"from input\"");
        for (String line : List.of(
                "update ip password=s3cret --dry-run",
                "update ip password=s3cret",
                "show",
                "show --output-as=json",
                "list --output-as=xml")) {
            assertThat(cluster.run("resource " + line)).doesNotContain("s3cret", "from input");
        }
        assertThat(cluster.refusal("resource update ip pasword=s3cret")).doesNotContain("s3cret");
        assertThat(cluster.refusal("resource update ip password=top s3cret"))
                .contains("quote")
                .doesNotContain("s3cret");
        assertThat(cluster.audit.toString()).contains("password=***").doesNotContain("s3cret");
    }

    @Test
    void controlCharactersAndTooManyArgumentsAreRefused() {
        assertThat(cluster.refusal("resource create ip Address ip=\033[0m")).contains("control character");
        assertThat(cluster.refusal("group create g" + " a".repeat(Arguments.MAX_OPERANDS)))
                .contains("at most 1000");
    }

    @Test
    @Tag("extended")
    void randomCommandsSucceedOrChangeNothingAndOnlyDeleteRemovesAResource() {
        List<String> commands = List.of(
                "resource create",
                "resource update",
                "resource delete",
                "resource enable",
                "resource disable",
                "resource remove-op",
                "group create",
                "group update",
                "group delete",
                "clone create",
                "clone delete",
                "constraint order",
                "constraint colocation",
                "constraint location",
                "alert create",
                "property set",
                "complete -- resource create");
        String[] tokens = ("a b c g a b c g a-clone unit unit op monitor meta clone with then prefers node1 "
                        + "priority=1 interval=5s interval= role=x id= = --group --force ocf: : <\"> ")
                .split(" ", -1);
        Random random = new Random(39);
        int changes = 0;
        for (int round = 0; round < 6000; round++) {
            String line = commands.get(random.nextInt(commands.size()))
                    + random.ints(1 + random.nextInt(4), 0, tokens.length)
                            .mapToObj(i -> " " + tokens[i])
                            .collect(Collectors.joining());
            Element before = cluster.snapshot().cib();
            ExitCode code = cluster.execute(line, new FakeTerminal());
            Element after = cluster.snapshot().cib();
            if (!after.equals(before)) {
                changes++;
                assertThat(code).as(line).isEqualTo(ExitCode.OK);
                assertThat(line.startsWith("resource delete")
                                || new ResourceTree(after)
                                        .primitives()
                                        .containsAll(new ResourceTree(before).primitives()))
                        .as(line)
                        .isTrue();
            }
        }
        assertThat(changes).isGreaterThan(20);
    }
}
