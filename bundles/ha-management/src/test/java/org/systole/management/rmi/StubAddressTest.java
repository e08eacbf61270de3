package org.systole.management.rmi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StubAddressTest {
    @ParameterizedTest
    @CsvSource({"localhost:18779,localhost,18779", "192.0.2.7:1,192.0.2.7,1", "[::1]:65535,::1,65535"})
    void readsHostAndPort(String text, String host, int port) {
        assertThat(StubAddress.parse(text)).contains(new StubAddress(host, port));
        assertThat(new StubAddress(host, port)).hasToString(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "localhost", "18779", ":1", "a:0", "a:65536", "a:99999999999", "a b:1", "::1:1"})
    void rejectsAnythingElse(String text) {
        assertThat(StubAddress.parse(text)).isEmpty();
    }
}
