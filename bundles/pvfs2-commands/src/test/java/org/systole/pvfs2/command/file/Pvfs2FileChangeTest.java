package org.systole.pvfs2.command.file;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Pvfs2FileChangeTest {
    private static Pvfs2FileChange change(String text, String replacement) {
        return new Pvfs2FileChange(
                Pvfs2FileCheckTest.file(Pvfs2FileCheckTest.VALID), Pvfs2FileCheckTest.edited(text, replacement));
    }

    @Test
    void timersNewServersAndLargerRangesAreHarmless() {
        assertThat(change("Limit 600", "Limit 900").harmfulChanges()).isEmpty();
        assertThat(change("/lun/1", "/lun//1/").harmfulChanges()).isEmpty();
        assertThat(change("9223372036854775807", "18446744073709551614").harmfulChanges())
                .isEmpty();
        Pvfs2FileChange grown = change("</Aliases>", "Alias io2 tcp://192.0.2.2:3334~</Aliases>");
        assertThat(grown.harmfulChanges()).isEmpty();
        assertThat(grown.addedAliases()).containsExactly("io2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    ID 77               | ID 78                                   | Name work, ID 77 and RootHandle 1048576
                    9223372036854775807 | 4611686018427387903                     | keep Range io1 2147483648-9223372036854775807
                    io1                 | io2                                     | the server io1 is missing
                    192.0.2.1           | 192.0.2.9                               | another host than its address resource
                    </FileSystem>       | </FileSystem>~<Defaults>~StorageSpace /x | keep DataStorageSpace /lun/1
                    </FileSystem>       | </FileSystem>~<FileSystem>~ID 78        | :30: the servers have no storage for another
                    """)
    void reportsWhatWouldHideFilesOrStopServers(String text, String replacement, String message) {
        assertThat(change(text, replacement).harmfulChanges())
                .singleElement()
                .asString()
                .contains(message);
    }
}
