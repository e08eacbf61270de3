package org.systole.core.command.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.systole.core.command.session.Refusal;

class JsonTextTest {
    private static final List<String> GAPS = List.of("", " ", "\t", "\n\t", "\r\n");
    private static final int[] CHARACTERS =
            "a /\\\"\t\n#:,{'é\u0085\u2028\ufeff\u007f😀".codePoints().toArray();

    private final Random random = new Random(1);

    @Test
    void everySpellingOfJsonIsRead() throws Refusal {
        for (int round = 0; round < 500; round++) {
            StringBuilder value = new StringBuilder();
            random.ints(random.nextInt(6), 0, CHARACTERS.length).forEach(i -> value.appendCodePoint(CHARACTERS[i]));
            StringBuilder json = new StringBuilder();
            for (String token :
                    List.of("{", "\"key\"", ":", quote(value.toString()), ",", "\"none\"", ":", "null", "}")) {
                json.append(GAPS.get(random.nextInt(GAPS.size()))).append(token);
            }
            YamlText yaml = new YamlText("file");

            assertThat(yaml.read(json.toString())).as("%s", json).containsOnlyKeys("key");
            assertThat(yaml.string(yaml.read(json.toString()).get("key")))
                    .as("%s", json)
                    .isEqualTo(value.toString());
        }
    }

    private String quote(String value) {
        StringBuilder text = new StringBuilder("\"");
        value.codePoints().forEach(point -> {
            if (point < ' ' || random.nextInt(3) == 0) {
                Character.toString(point).chars().forEach(unit -> text.append("\\u%04X".formatted(unit)));
            } else {
                boolean escaped = point == '"' || point == '\\' || (point == '/' && random.nextBoolean());
                text.append(escaped ? "\\" : "").appendCodePoint(point);
            }
        });
        return text.append('"').toString();
    }

    @Test
    void flowStyleYamlIsLeftAlone() {
        String yaml = "{path: 'a\"\\/\"\tb'}";

        assertThat(JsonText.toYaml(yaml)).isEqualTo(yaml);
    }
}
