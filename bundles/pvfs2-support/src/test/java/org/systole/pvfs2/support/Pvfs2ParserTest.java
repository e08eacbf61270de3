package org.systole.pvfs2.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class Pvfs2ParserTest {
    private static final String TEXT = """
            <DEFAULTS>
            datastoragespace /srv/first
            DataStorageSpace "/srv/a b#c" # comment
            </Defaults>
            Alias a ib://x:1 \\
              tcp://[fd00::2]:3334
            <ServerOptions>
            server a
            <Security>
            </Security>
            StorageSpace '/srv/own'
            </ServerOptions>
            """;

    private static Pvfs2Configuration parse(String text) {
        return Pvfs2Parser.parse("/fs", text);
    }

    @Test
    void followsTheRulesOfTheServer() {
        Pvfs2Configuration configuration = parse(TEXT);

        assertThat(configuration.option("a", "DataStorageSpace", "StorageSpace"))
                .hasValue("/srv/own");
        assertThat(configuration.option("b", "DataStorageSpace", "StorageSpace"))
                .hasValue("/srv/a b#c");
        assertThat(Pvfs2Configuration.tcpEndpoint(configuration.aliases().get(0)))
                .hasValue(new Pvfs2Configuration.Endpoint("fd00::2", 3334));
        assertThat(configuration.named("DataStorageSpace", "Alias", "StorageSpace"))
                .extracting(Pvfs2Setting::location)
                .containsExactly("/fs:2", "/fs:3", "/fs:5", "/fs:11");
        assertThat(parse("\uFEFF" + TEXT.replace("\n", "\r\n"))).isEqualTo(configuration);
    }

    @Test
    void aLaterDefaultOverridesTheValueOfAServer() {
        assertThat(parse(TEXT + "<Defaults>\nStorageSpace /srv/late\n</Defaults>")
                        .option("a", "StorageSpace"))
                .hasValue("/srv/late");
    }

    @Test
    void separatesTheFileSystems() {
        String two = "<FileSystem>\nID 1\n<StorageHints>\n</StorageHints>\n</FileSystem>\n<filesystem>\nID 2\n";

        assertThat(parse(TEXT + two).fileSystems())
                .extracting(section -> section.last("ID").orElseThrow())
                .containsExactly("1", "2");
    }

    @Test
    void everySettingOfADamagedFileHasAValue() {
        Random random = new Random(1);
        for (int round = 0; round < 1000; round++) {
            StringBuilder text = new StringBuilder(TEXT);
            text.setCharAt(random.nextInt(text.length()), "<>/#\n \"'\\\0".charAt(random.nextInt(10)));

            assertThat(parse(text.toString()).named("DataStorageSpace", "StorageSpace"))
                    .isNotEmpty()
                    .allMatch(setting -> setting.fields().size() > 1);
        }
    }
}
