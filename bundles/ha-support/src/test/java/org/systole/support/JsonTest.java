package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonTest {
    private static final String TEXT = "\"\\\n\r\t" + chars(0x01, 0x7f, 0x2028, 0x2029);
    private static final String UNICODE_ESCAPES = "\"\\\"\\\\\\u000a\\u000d\\u0009\\u0001\\u007f\\u2028\\u2029\"";

    private static String chars(int... codes) {
        return new String(codes, 0, codes.length);
    }

    @Test
    void writesNestedValuesInOrderWithoutSpaces() {
        Object value = Json.object(
                "z", List.of(1, 2.5, true, "3"),
                "a", Json.object(),
                "empty", List.of(),
                "raw", new Json.Raw("[0, 7]"),
                "time", Instant.EPOCH);

        assertThat(Json.PLAIN.write(value))
                .isEqualTo("{\"z\":[1,2.5,true,\"3\"],\"a\":{},\"empty\":[],\"raw\":[0, 7],"
                        + "\"time\":\"1970-01-01T00:00:00Z\"}");
    }

    /** A path iterates over paths, without end. */
    @Test
    void aPathIsAString() {
        assertThat(Json.PLAIN.write(Path.of("/var/lib"))).isEqualTo("\"/var/lib\"");
    }

    @Test
    void membersMayRepeatAName() {
        assertThat(Json.PLAIN.write(new Json.Members(List.of(Map.entry("a", 1), Map.entry("a", 2)))))
                .isEqualTo("{\"a\":1,\"a\":2}");
    }

    @Test
    void escapesNamesLikeValues() {
        assertThat(Json.HTML_SAFE.write(Map.of("<\"", 1))).isEqualTo("{\"\\u003c\\\"\":1}");
    }

    @Test
    void onlyPlainUsesShortEscapes() {
        assertThat(Json.PLAIN.write(TEXT)).isEqualTo("\"\\\"\\\\\\n\\r\\t\\u0001\\u007f\\u2028\\u2029\"");
        assertThat(Json.HTML_SAFE.write(TEXT)).isEqualTo(UNICODE_ESCAPES);
        assertThat(Json.SURROGATE_SAFE.write(TEXT)).isEqualTo(UNICODE_ESCAPES);
    }

    @Test
    void eachConstantEscapesItsOwnAdditionalCharacters() {
        String markup = "<" + chars(0x80, 0x9f);
        String other = ">/" + chars(0xa0, 0xe9);
        String surrogates = chars(0x1f600, 0xd800);
        String text = markup + other + surrogates;

        assertThat(Json.PLAIN.write(text)).isEqualTo("\"" + text + "\"");
        assertThat(Json.HTML_SAFE.write(text)).isEqualTo("\"\\u003c\\u0080\\u009f" + other + surrogates + "\"");
        assertThat(Json.SURROGATE_SAFE.write(text)).isEqualTo("\"" + markup + other + "\\ud83d\\ude00\\ud800\"");
    }
}
