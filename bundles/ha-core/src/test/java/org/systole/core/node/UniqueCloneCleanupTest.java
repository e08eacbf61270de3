package org.systole.core.node;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.cib.Xml;

class UniqueCloneCleanupTest {
    private static final String CLONE = """
            <clone id='webs'><meta_attributes id='meta'><nvpair id='u' name='globally-unique' value='true'/></meta_attributes>
            <primitive id='web' class='ocf' provider='test' type='Demo'><operations>
            <op id='m' name='monitor' interval='200ms' on-fail='stop'/></operations></primitive></clone>
            """;

    @Test
    void theFailuresOfTheInstancesAreCleared(@TempDir Path base) throws IOException {
        try (SingleNode single = new SingleNode(base, CLONE)) {
            single.monitorFailure = "down";
            SingleNode.until(() -> !single.calls("stop").isEmpty());
            single.awaitIdle();
            single.monitorFailure = null;

            single.succeed("crm_resource", "--cleanup", "-r", "webs");

            SingleNode.until(() -> single.calls("start").size() == 2
                    && !Xml.compact(single.node.snapshot().cib()).contains("fail-count"));
        }
    }
}
