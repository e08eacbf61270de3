package org.systole.pvfs2.command.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.systole.pvfs2.command.file.Pvfs2FileCheckTest.VALID;
import static org.systole.pvfs2.command.file.Pvfs2FileCheckTest.edited;
import static org.systole.pvfs2.command.file.Pvfs2FileCheckTest.file;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.systole.core.command.session.Refusal;
import org.systole.pvfs2.support.Pvfs2Configuration;
import org.systole.pvfs2.support.Pvfs2Configuration.Endpoint;

class Pvfs2NewServerTest {
    private static Pvfs2NewServer server(int number) {
        return server("io" + number, "192.0.2." + number, "/lun/" + number);
    }

    private static Pvfs2NewServer server(String alias, String host, String mountPoint) {
        return new Pvfs2NewServer(
                alias, new Endpoint(host, 3334), Path.of(mountPoint, "data"), Path.of(mountPoint, "meta"));
    }

    /** The valid file, with other ranges, spelling, comments and line ends. */
    private static Pvfs2File generate(Random random) {
        String text = VALID.replace("9223372036854775807", String.valueOf(random.nextLong(1L << 32, Long.MAX_VALUE)));
        if (random.nextBoolean()) {
            text = text.replace("StorageSpace /lun/1", "DataStorageSpace /lun/1/d\nMetadataStorageSpace /lun/1/m");
        }
        if (random.nextBoolean()) {
            text += text.substring(text.indexOf("<FileSystem>"))
                    .replace("work", "more")
                    .replace("ID 77", "ID 78");
        }
        List<String> ends = List.of("", "", " # </Aliases>", "\n", "\n# caf\u00e9 </DataHandleRanges>", " \\\n");
        text = text.lines()
                .map(line -> line.contains("<") && random.nextBoolean() ? line.toLowerCase(Locale.ROOT) : line)
                .map(line ->
                        (random.nextBoolean() ? line : "\t" + line.strip()) + ends.get(random.nextInt(ends.size())))
                .collect(
                        Collectors.joining("\n", "", List.of("", "\n", "\n# \\").get(random.nextInt(3))));
        return new Pvfs2File(
                "/fs.conf",
                text.replace("\n", random.nextBoolean() ? "\n" : "\r\n").getBytes(ISO_8859_1));
    }

    private static List<String> lines(Pvfs2File file) {
        return new String(file.content(), ISO_8859_1).lines().toList();
    }

    @Test
    void everyAdditionIsValidKeepsTheRestAndCanBeRepeated() throws Refusal {
        for (int seed = 1; seed <= 100; seed++) {
            Pvfs2File before = generate(new Random(seed));
            for (int number = 2; number <= 4; number++) {
                Pvfs2File after = server(number).addTo(before).file();
                String alias = "io" + number;
                String context = "seed " + seed + "\n" + after.text();

                assertThat(Pvfs2FileCheck.errors(after)).as(context).isEmpty();
                assertThat(Pvfs2FileCheck.unsafeSettings(after)).as(context).isEmpty();
                Pvfs2FileChange change = new Pvfs2FileChange(before, after);
                assertThat(change.harmfulChanges()).as(context).isEmpty();
                assertThat(change.addedAliases()).as(context).containsExactly(alias);
                assertThat(lines(after)).as(context).containsSubsequence(lines(before));
                assertThat(after.settings().storage(alias, Pvfs2Configuration.EMPTY))
                        .as(context)
                        .hasSize(2)
                        .allMatch(directory -> directory.startsWith("/lun/" + alias.substring(2) + "/"));
                for (Pvfs2Configuration fileSystem : after.settings().fileSystems()) {
                    assertThat(HandleRange.allOf(fileSystem))
                            .as(context)
                            .filteredOn(range -> range.alias().equals(alias))
                            .extracting(HandleRange::isForMetadata)
                            .containsExactly(true, false);
                }
                assertThat(server(number).addTo(after).file().content()).isEqualTo(after.content());
                before = after;
            }
        }
    }

    @Test
    void theFirstRangesFollowThoseThatTheGeneratorAssigns() throws Refusal {
        assertThat(server(2).addTo(file(VALID)).lines())
                .containsSequence(
                        "Alias io2 tcp://192.0.2.2:3334",
                        "Range io2 9223372036854775808-9227875636482146303",
                        "Range io2 9227875636482146304-9232379236109516799")
                .as("the only name that early servers know")
                .contains("    StorageSpace /lun/2/data");
    }

    @Test
    void besideServersWithoutMetadataTheNewOneHasNone() throws Refusal {
        Pvfs2File dataOnly = file(server(2).addTo(file(VALID)).file().text().replaceFirst(".*Range io2 .*", ""));

        assertThat(HandleRange.allOf(server(3).addTo(dataOnly).file().settings()))
                .filteredOn(range -> range.alias().equals("io3"))
                .singleElement()
                .matches(range -> !range.isForMetadata());
    }

    @Test
    void refusesWhatIsTaken() throws Refusal {
        Pvfs2File two = server(2).addTo(file(VALID)).file();
        Pvfs2File full = edited(
                "9223372036854775807",
                BigInteger.TWO.pow(64).subtract(BigInteger.TEN).toString());

        assertThatThrownBy(() -> server("io2", "192.0.2.9", "/lun/2").addTo(two))
                .hasMessageContaining("/fs.conf:11: the server io2 exists already");
        assertThatThrownBy(() -> server("io2", "192.0.2.2", "/lun/9").addTo(two))
                .hasMessageContaining("exists already");
        assertThatThrownBy(() -> server("io3", "192.0.2.1", "/lun/3").addTo(two))
                .hasMessageContaining("io1 has the address 192.0.2.1");
        assertThatThrownBy(() -> server("io3", "192.0.2.3", "/lun").addTo(two))
                .hasMessageContaining("io1 has its storage in /lun/1");
        assertThatThrownBy(() -> server(2).addTo(full)).hasMessageContaining("too few handles");
    }
}
