package org.systole.agent.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.api.linux.Mount;
import org.systole.api.linux.MountTable;

class MountTreeTest {
    /** Not in the order of mounting, as after mount --move. */
    private static final MountTable TABLE = MountTable.parse("""
            5 3 0:5 / /var/x rw - tmpfs inside rw
            1 9 8:1 / / rw - ext4 root rw
            2 1 0:2 / /var/x rw - tmpfs underneath rw
            3 1 8:2 / /var rw - ext4 disk rw
            4 3 0:4 / /var rw - tmpfs over rw
            """);

    private final MountTree tree = new MountTree(TABLE);

    @Test
    void unmountsWhatHidesBeforeWhatIsHidden() {
        assertThat(tree.unmountOrder(TABLE.mounts().get(3)))
                .extracting(Mount::source)
                .containsExactly("over", "inside", "disk");
    }

    @Test
    void knowsWhichMountsAPathReaches() {
        assertThat(TABLE.mounts())
                .filteredOn(tree::isVisible)
                .extracting(Mount::source)
                .containsExactly("root", "over");
    }
}
