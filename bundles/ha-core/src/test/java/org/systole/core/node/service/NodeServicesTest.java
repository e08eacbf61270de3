package org.systole.core.node.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;

class NodeServicesTest {
    private static final NodeId NODE = new NodeId("n1");
    private final NodeServices services = new NodeServices(NODE);

    @Test
    void closesInTheReverseOrderOfTheStarts() {
        List<String> calls = new ArrayList<>();
        for (String name : List.of("a", "b")) {
            services.onStart(() -> calls.add("start " + name));
            services.onClose(() -> calls.add("close " + name));
        }
        services.start(null);
        services.close();

        assertThat(calls).containsExactly("start a", "start b", "close b", "close a");
    }

    @Test
    void reportsAChangedValueOncePerChange() {
        List<String> calls = new ArrayList<>();
        AtomicReference<List<Integer>> value = new AtomicReference<>(List.of(1));
        services.onChange(value::get, () -> calls.add("changed"));
        services.onReplaced(value::get, () -> calls.add("replaced"));

        services.stepped();
        services.stepped();
        value.set(new ArrayList<>(value.get()));
        services.stepped();

        assertThat(calls).containsExactly("changed", "replaced", "replaced");
    }

    @Test
    void routesARequestByItsFirstByte() {
        services.onQuery((byte) 1, body -> body);

        assertThat(services.answer(NODE, new byte[] {1, 7}).join()).containsExactly(7);
        assertThat(services.answer(NODE, new byte[] {2})).isCompletedExceptionally();
        assertThat(services.answer(NODE, new byte[0])).isCompletedExceptionally();
        assertThatThrownBy(() -> services.onQuery((byte) 1, body -> body)).hasMessageContaining("two services");
    }
}
