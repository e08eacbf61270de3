package org.systole.cli.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.cib.Element;

class BackupCollectorTest {
    @Test
    void refusesAConfigurationWithMoreTagsThanARestoredNodeReads(@TempDir Path base) {
        Element tags = Element.of("tags").withChildren(Collections.nCopies(400_001, Element.of("tag")));
        Element cib = Element.of("cib").and(Element.of("configuration").and(tags));

        assertThatThrownBy(() -> new BackupCollector(base, base).collect(cib))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("could not be restored");
    }
}
