package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RedactionTest {
    @Test
    void findsKnownValuesInEveryEncoding() {
        Redaction redaction = Redaction.of(Stream.of("hush<1>", "abc", "***"));
        assertThat(redaction.text("say hush<1> or hush&lt;1&gt; or hush%3C1%3E, abc pass=e5"))
                .isEqualTo("say *** or *** or ***, abc pass=***");
        assertThat(redaction.knownValues("hush<1> pass=e5")).isEqualTo("*** pass=e5");
    }

    @Test
    void knowsTheSecretsInsideParametersAndThoseFromTheStore() {
        Map<String, String> configured = Map.of(
                "options", "user=anna,password=first",
                "url", "amqp://anna:second@broker/",
                "recipient", "https://chat/hooks/third-0123456789",
                "login", "lrm://");
        Map<String, String> revealed = new TreeMap<>(configured);
        revealed.put("login", "fourth");
        assertThat(Redaction.ofParameters(configured, revealed).text("anna first second /third-0123456789 fourth"))
                .isEqualTo("anna *** *** /*** ***");
    }
}
