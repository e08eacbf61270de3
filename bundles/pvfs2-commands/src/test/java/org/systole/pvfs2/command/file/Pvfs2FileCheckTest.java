package org.systole.pvfs2.command.file;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public class Pvfs2FileCheckTest {
    public static final String VALID = """
            <Defaults>
                BMIModules bmi_tcp
                TCPBindSpecific yes
                ClientRetryLimit 600
                ClientRetryDelayMilliSecs 500
                ClientJobBMITimeoutSecs 30
                ClientJobFlowTimeoutSecs 30
            </Defaults>
            <Aliases>
                Alias io1 tcp://192.0.2.1:3334
            </Aliases>
            <ServerOptions>
                Server io1
                StorageSpace /lun/1
            </ServerOptions>
            <FileSystem>
                Name work
                ID 77
                RootHandle 1048576
                <MetaHandleRanges>
                    Range io1 3-2147483647
                </MetaHandleRanges>
                <DataHandleRanges>
                    Range io1 2147483648-9223372036854775807
                </DataHandleRanges>
                <StorageHints>
                    TroveSyncData yes
                </StorageHints>
            </FileSystem>
            """;

    /** In the replacement, {@code ~} is a line break. */
    static Pvfs2File edited(String text, String replacement) {
        assertThat(VALID).contains(text);
        return file(VALID.replace(text, replacement.replace('~', '\n')));
    }

    static Pvfs2File file(String text) {
        return new Pvfs2File("/fs.conf", text.getBytes(UTF_8));
    }

    private static List<String> all(Pvfs2File file) {
        return Stream.of(
                        Pvfs2FileCheck.errors(file),
                        Pvfs2FileCheck.unsafeSettings(file),
                        Pvfs2FileCheck.ignoredLines(file))
                .flatMap(List::stream)
                .toList();
    }

    @Test
    void acceptsWhatTheServerAccepts() throws IOException {
        assertThat(all(file(Files.readString(Path.of("../../distribution/examples/pvfs2-fs.conf")))))
                .isEmpty();
        assertThat(all(file(VALID.replace("\n", "\r\n")))).isEmpty();
        assertThat(all(file("\uFEFF# saved by Notepad\n" + VALID))).isEmpty();
        assertThat(all(edited("Defaults>", "defaults> # comment"))).isEmpty();
        assertThat(all(edited("</FileSystem>", ""))).isEmpty();
        assertThat(all(edited("3-2147483647", "3-2000000, 3000000-2147483647"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    </FileSystem>       | </FileSystem>~Include /x          | :30: the server refuses Include
                    </Defaults>         | ''                                | :9: the server refuses <Aliases> here; add the end
                    </Aliases>          | </Defaults>                       | :11: the server refuses </Defaults>
                    Server io1          | Server io1~ClientRetryLimit 9     | :14: the server refuses ClientRetryLimit here
                    <Defaults>          | <Defaults>~TroveSyncData yes      | :2: the server refuses TroveSyncData here; move it into <StorageHints>
                    Server io1          | Server io2                        | :13: the server refuses the unknown alias io2
                    </Aliases>          | Alias io1 tcp://h:1~</Aliases>    | :11: the server refuses a second alias
                    Limit 600           | Limit many                        | :4: the server refuses this value
                    Limit 600           | Limit                             | :4: the server refuses ClientRetryLimit without
                    Data yes            | Data true                         | :27: the server refuses this value
                    ID 77               | ''                                | :16: the server refuses a <FileSystem> without ID
                    Handle 1048576      | Handle 2                          | :16: the server refuses a RootHandle outside
                    BMIModules bmi_tcp  | ''                                | : the server refuses a file without BMIModules
                    2147483648-         | 100-                              | :24: the range overlaps that in /fs.conf:21
                    Data yes            | Data no                           | :27: a failover could lose acknowledged writes
                    TroveSyncData yes   | TroveSyncMeta no                  | :27: a failover could lose acknowledged writes
                    TroveSyncData yes   | TroveMethod null-aio              | :27: null-aio discards
                    TCPBindSpecific yes | ''                                | : two servers could not share a node
                    TroveSyncData       | TroveSynData                      | :27: OrangeFS 2.10 ignores the unknown option
                    """)
    void namesTheLine(String text, String replacement, String message) {
        assertThat(all(edited(text, replacement))).first().asString().startsWith("/fs.conf" + message);
    }

    @Test
    void refusesEncodingsThatTheServerCannotRead() {
        for (Pvfs2File file : List.of(file("\uFEFF" + VALID), new Pvfs2File("/fs.conf", VALID.getBytes(UTF_16)))) {
            assertThat(Pvfs2FileCheck.errors(file))
                    .singleElement()
                    .asString()
                    .contains(":1: ", "save the file as UTF-8");
        }
    }

    @Test
    void everyMessageAboutADamagedFileHasAPlaceAndARemedy() {
        Random random = new Random(1);
        for (int round = 0; round < 2000; round++) {
            StringBuilder text = new StringBuilder(VALID);
            text.setCharAt(random.nextInt(text.length()), "<>/#\n \"\\\0-9".charAt(random.nextInt(11)));
            Pvfs2File damaged = file(text.toString());

            assertThat(all(damaged)).allMatch(message -> message.matches("(?s)/fs.conf(:[0-9]+)?: .*; .*"));
            assertThat(new Pvfs2FileChange(file(VALID), damaged).harmfulChanges())
                    .allMatch(message -> message.matches("(?s)/fs.conf(:[0-9]+)?: .*; .*"));
        }
    }
}
