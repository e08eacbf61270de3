package org.systole.cib;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InstanceIdsTest {
    @Test
    void removesOnlyAFinalNumber() {
        assertThat(Stream.of("web", "web1", "web:12", "web:", "web:1a", "web:1:2")
                        .map(InstanceIds::withoutNumber))
                .containsExactly("web", "web1", "web", "web:", "web:1a", "web:1");
    }
}
