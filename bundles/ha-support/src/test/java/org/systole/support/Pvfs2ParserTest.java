package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Pvfs2ParserTest {
    private static final String TEXT =
            """
            <DEFAULTS>
            datastoragespace /srv/first
            DataStorageSpace "/srv/a b#c" # comment
            </Defaults>
            Alias a ib://x:1 \\
              tcp://[fd00::2]:3334
            <ServerOptions>
            server a
            Include /own
            </ServerOptions>
            """;

    private static Pvfs2Configuration parse(String text) {
        return Pvfs2Parser.parse("/fs", text, path -> switch (path) {
            case "/own" -> "StorageSpace '/srv/own'";
            case "/fs" -> text;
            default -> throw new IOException("no such file");
        });
    }

    @Test
    void followsTheRulesOfTheServer() {
        Pvfs2Configuration configuration = parse(TEXT);

        assertThat(configuration.errors()).isEmpty();
        assertThat(configuration.option("a", "DataStorageSpace", "StorageSpace"))
                .hasValue("/srv/own");
        assertThat(configuration.option("b", "DataStorageSpace", "StorageSpace"))
                .hasValue("/srv/a b#c");
        assertThat(Pvfs2Configuration.tcpEndpoint(configuration.aliases().get(0)))
                .hasValue(new Pvfs2Configuration.Endpoint("fd00::2", 3334));
        assertThat(configuration.settings())
                .extracting(Pvfs2Setting::location)
                .containsExactly("/fs:2", "/fs:3", "/fs:5", "/own:1");
        assertThat(parse("\uFEFF" + TEXT.replace("\n", "\r\n"))).isEqualTo(configuration);
    }

    @ParameterizedTest
    @CsvSource({"/fs, include itself", "/absent, no such file", "own, absolute path", "/*.conf, wildcards"})
    void reportsAFileThatIsNotIncluded(String path, String reason) {
        assertThat(parse(TEXT.replace("/own", path)).errors())
                .singleElement()
                .asString()
                .startsWith("/fs:9: ")
                .contains(reason);
    }

    @Test
    void everySettingOfADamagedFileHasAValue() {
        Random random = new Random(1);
        for (int round = 0; round < 1000; round++) {
            StringBuilder text = new StringBuilder(TEXT);
            text.setCharAt(random.nextInt(text.length()), "<>/#\n \"'\\\0".charAt(random.nextInt(10)));

            assertThat(parse(text.toString()).settings())
                    .isNotEmpty()
                    .allMatch(setting -> setting.fields().size() > 1);
        }
    }
}
