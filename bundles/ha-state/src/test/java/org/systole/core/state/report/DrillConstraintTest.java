package org.systole.core.state.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;

class DrillConstraintTest {
    private final Random random = new Random(57);

    private String text(String alphabet, int length) {
        return random.ints(length, 0, alphabet.length())
                .mapToObj(i -> alphabet.substring(i, i + 1))
                .collect(Collectors.joining());
    }

    @Test
    void isReadAsItWasWritten() {
        for (int i = 0; i < 500; i++) {
            DrillConstraint drill = new DrillConstraint(
                    "web",
                    new NodeId(text("ab12-.", 1 + random.nextInt(9))),
                    random.nextInt(1000),
                    random.nextLong(Long.MAX_VALUE / 100),
                    Instant.ofEpochSecond(random.nextInt(Integer.MAX_VALUE)));

            assertThat(DrillConstraint.parse(drill.neutral("n1"))).contains(drill);
            assertThat(DrillConstraint.parse(drill.preferring("n2", List.of("master-db"))))
                    .contains(drill);
        }
    }

    @Test
    void anEditedConstraintIsNeverAnError() {
        for (int i = 0; i < 2000; i++) {
            Element end = Element.of(
                    "date_expression", "end", i % 2 == 0 ? "2030-01-01 00:00:00Z" : text("0123-: TZ", i % 25));
            Element constraint = Element.of("rsc_location", "id", DrillConstraint.ID)
                    .and(Element.of("rule", "id", "cli-drill-" + text("99999-- a", i % 50))
                            .and(end));

            assertThatCode(() -> DrillConstraint.parse(constraint))
                    .as("%s", constraint)
                    .doesNotThrowAnyException();
        }
    }
}
