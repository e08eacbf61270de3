package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.systole.itests.chaos.RegisterOperation.OperationType;

class LinearizabilityCheckerTest {
    private static final List<OperationType> TYPES = List.of(OperationType.values());

    private static RegisterOperation write(OperationType type, long start, long end, String expected, String value) {
        return new RegisterOperation(type, start, end, expected, value);
    }

    private static RegisterOperation read(OperationType type, long start, long end, String value) {
        return new RegisterOperation(type, start, end, "", value);
    }

    private static Optional<String> violation(RegisterOperation... history) {
        return LinearizabilityChecker.violation("0", List.of(history));
    }

    @Test
    void aLostWriteIsFound() {
        assertThat(violation(write(OperationType.WRITE, 1, 2, "0", "a"), read(OperationType.READ, 3, 4, "0")))
                .hasValueSatisfying(text -> assertThat(text).contains("took effect after"));
    }

    @Test
    void twoWinnersAreFound() {
        assertThat(violation(write(OperationType.WRITE, 1, 5, "0", "a"), write(OperationType.WRITE, 2, 4, "0", "b")))
                .hasValueSatisfying(text -> assertThat(text).contains("the same value"));
    }

    @Test
    void aRefusedWriteMustNotShow() {
        assertThat(violation(
                        write(OperationType.REFUSED_WRITE, 1, 2, "0", "a"), read(OperationType.LOCAL_READ, 3, 4, "a")))
                .hasValueSatisfying(text -> assertThat(text).contains("refused"));
    }

    @Test
    void anUnknownWriteMayTakeEffectLateAndALocalReadMayBeStale() {
        assertThat(violation(
                        write(OperationType.UNKNOWN_WRITE, 1, 2, "0", "a"),
                        read(OperationType.READ, 3, 4, "0"),
                        read(OperationType.READ, 5, 6, "a"),
                        read(OperationType.LOCAL_READ, 7, 8, "0")))
                .isEmpty();
    }

    @Test
    void itAgreesWithAnExhaustiveSearch() {
        Random random = new Random(34);
        int linearizable = 0;
        for (int round = 0; round < 20_000; round++) {
            List<RegisterOperation> history = new ArrayList<>();
            int size = 2 + random.nextInt(4);
            for (int index = 1; index <= size; index++) {
                OperationType type = TYPES.get(random.nextInt(TYPES.size()));
                long start = random.nextInt(12);
                long end = start + random.nextInt(5);
                String other = String.valueOf(random.nextInt(random.nextBoolean() ? index : size + 1));
                boolean isRead = type == OperationType.READ || type == OperationType.LOCAL_READ;
                history.add(isRead ? read(type, start, end, other) : write(type, start, end, other, "" + index));
            }
            boolean expected = canBeOrdered("0", history);
            assertThat(LinearizabilityChecker.violation("0", history).isEmpty())
                    .as("%s", history)
                    .isEqualTo(expected);
            linearizable += expected ? 1 : 0;
        }
        assertThat(linearizable).isBetween(2000, 18_000);
    }

    private static boolean canBeOrdered(String value, List<RegisterOperation> left) {
        List<RegisterOperation> required = left.stream()
                .filter(op -> op.isRead() || op.type() == OperationType.WRITE)
                .toList();
        for (RegisterOperation next : left) {
            boolean due = next.type() == OperationType.LOCAL_READ
                    || required.stream().noneMatch(other -> other.end() < next.start());
            String needs = next.isRead() ? next.value() : next.expected();
            List<RegisterOperation> rest = new ArrayList<>(left);
            rest.remove(next);
            if (due
                    && next.type() != OperationType.REFUSED_WRITE
                    && needs.equals(value)
                    && canBeOrdered(next.value(), rest)) {
                return true;
            }
        }
        return required.isEmpty();
    }
}
