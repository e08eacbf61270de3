package org.systole.cib.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.cib.PacemakerTools;

/** The classes agree with what Debian's fence agents say of themselves. */
@Tag("slow")
class DebianFenceAgentsTest {
    @Test
    @Timeout(300)
    void everyInstalledAgentIsClassified(@TempDir Path directory) throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/sbin/fence_dummy")), "needs fence-agents");
        try (DirectoryStream<Path> found = Files.newDirectoryStream(Path.of("/usr/sbin"), "fence_*")) {
            List<String> agents = new ArrayList<>();
            found.forEach(agent -> agents.add(agent.getFileName().toString()));
            assertThat(Stream.of(KnownFenceAgents.POWER, KnownFenceAgents.FABRIC, KnownFenceAgents.EVIDENCE)
                            .flatMap(List::stream)
                            .filter(type -> type.startsWith("fence_") && !agents.contains(type)))
                    .as("listed agents that Debian's package lacks")
                    .isSubsetOf("fence_aws_vpc_net", "fence_virt", "fence_xvm");
            agents.removeIf(type -> type.matches("fence_(ack_manual|legacy|watchdog)")
                    || FenceAgentClass.of(type, Map.of()) == FenceAgentClass.EVIDENCE);
            assertThat(agents).hasSizeGreaterThan(70).allSatisfy(type -> {
                String metadata = PacemakerTools.run(directory, "/usr/sbin/" + type, "-o", "metadata")
                        .output();
                boolean reboots = metadata.contains("<action name=\"reboot\"")
                        && !metadata.contains("automatic=\"1\"")
                        && !metadata.contains("on_target=\"1\"");
                assertThat(FenceAgentClass.of(type, Map.of()))
                        .as(type)
                        .isEqualTo(reboots ? FenceAgentClass.POWER : FenceAgentClass.FABRIC);
                assertThat(FenceAgentClass.lacksStatus(type))
                        .as(type)
                        .isNotEqualTo(metadata.contains("<action name=\"status\""));
            });
        }
    }
}
