package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.systole.itests.chaos.RegisterOperation.Type;

class LinearizabilityCheckerTest {
    private static RegisterOperation write(Type type, long start, long end, String expected, String value) {
        return new RegisterOperation(type, start, end, expected, value);
    }

    private static RegisterOperation read(Type type, long start, long end, String value) {
        return new RegisterOperation(type, start, end, "", value);
    }

    private static Optional<String> violation(RegisterOperation... history) {
        return LinearizabilityChecker.violation("0", List.of(history));
    }

    @Test
    void aLostWriteIsFound() {
        assertThat(violation(write(Type.WRITE, 1, 2, "0", "a"), read(Type.READ, 3, 4, "0")))
                .hasValueSatisfying(text -> assertThat(text).contains("took effect after"));
    }

    @Test
    void twoWinnersAreFound() {
        assertThat(violation(write(Type.WRITE, 1, 5, "0", "a"), write(Type.WRITE, 2, 4, "0", "b")))
                .hasValueSatisfying(text -> assertThat(text).contains("the same value"));
    }

    @Test
    void aRefusedWriteMustNotShow() {
        assertThat(violation(write(Type.REFUSED_WRITE, 1, 2, "0", "a"), read(Type.LOCAL_READ, 3, 4, "a")))
                .hasValueSatisfying(text -> assertThat(text).contains("refused"));
    }

    @Test
    void anUnknownWriteMayTakeEffectLateAndALocalReadMayBeStale() {
        assertThat(violation(
                        write(Type.UNKNOWN_WRITE, 1, 2, "0", "a"),
                        read(Type.READ, 3, 4, "0"),
                        read(Type.READ, 5, 6, "a"),
                        read(Type.LOCAL_READ, 7, 8, "0")))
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
                Type type = Type.values()[random.nextInt(Type.values().length)];
                long start = random.nextInt(12);
                long end = start + random.nextInt(5);
                String other = String.valueOf(random.nextInt(random.nextBoolean() ? index : size + 1));
                boolean isRead = type == Type.READ || type == Type.LOCAL_READ;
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
                .filter(op -> op.isRead() || op.type() == Type.WRITE)
                .toList();
        for (RegisterOperation next : left) {
            boolean due =
                    next.type() == Type.LOCAL_READ || required.stream().noneMatch(other -> other.end() < next.start());
            String needs = next.isRead() ? next.value() : next.expected();
            List<RegisterOperation> rest = new ArrayList<>(left);
            rest.remove(next);
            if (due && next.type() != Type.REFUSED_WRITE && needs.equals(value) && canBeOrdered(next.value(), rest)) {
                return true;
            }
        }
        return required.isEmpty();
    }
}
