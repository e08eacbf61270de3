package org.systole.core.node.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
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
    void routesARequestByItsFirstByte() {
        services.onQuery((byte) 1, body -> body);

        assertThat(services.answer(NODE, new byte[] {1, 7}).join()).containsExactly(7);
        assertThat(services.answer(NODE, new byte[] {2})).isCompletedExceptionally();
        assertThat(services.answer(NODE, new byte[0])).isCompletedExceptionally();
        assertThatThrownBy(() -> services.onQuery((byte) 1, body -> body)).hasMessageContaining("two services");
    }
}
