package org.systole.itests.chaos;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.systole.itests.platform.PlugInBuilder;
import org.systole.testbed.Bed;

/** A resource of the Java agent {@code ocf:demo:Flag}, which each node has in its own deploy directory. */
final class FlagResource {
    static final String XML = """
            <primitive id="flag" class="ocf" provider="demo" type="Flag">
              <meta_attributes id="flag-m"><nvpair id="flag-m-t" name="failure-timeout" value="5s"/></meta_attributes>
              <operations><op id="flag-o" name="monitor" interval="1s" timeout="20s"/></operations>
            </primitive>
            """;

    private static final String DEPLOYED = "/var/lib/systole/deploy/flag.jar";

    private final Bed bed;
    private Path jar;
    private int updates;

    FlagResource(Bed bed) {
        this.bed = bed;
        this.jar = new PlugInBuilder(bed.directory().resolve("flag")).flag();
    }

    void deploy(String node) throws IOException {
        Path target = bed.inside(node, DEPLOYED);
        Files.createDirectories(target.getParent());
        Files.move(Files.copy(jar, target.resolveSibling(".flag.jar")), target, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Replaces the plug-in with a newer version wherever it is deployed. */
    void update() throws IOException {
        jar = new PlugInBuilder(bed.directory().resolve("flag")).flag("1.0." + ++updates);
        for (String node : bed.nodes()) {
            if (Files.exists(bed.inside(node, DEPLOYED))) {
                deploy(node);
            }
        }
    }

    /** Returns when the node has logged that the agent is gone. */
    void undeploy(String node) throws IOException {
        Path console = bed.nodeProcess(node).orElseThrow().console();
        int before = Files.readString(console).length();
        Files.delete(bed.inside(node, DEPLOYED));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Files.readString(console).indexOf("Agent ocf:demo:Flag", before) >= 0);
    }

    /** The nodes on which it runs and has not failed. */
    List<String> holders() {
        return bed.nodes().stream()
                .filter(node -> file(node)
                        .map(Path::toFile)
                        .filter(file -> file.length() == 0 && file.exists())
                        .isPresent())
                .toList();
    }

    private Optional<Path> file(String node) {
        return bed.pid1(node).stream()
                .mapToObj(pid -> Path.of("/proc/" + pid + "/root/run/flag"))
                .findFirst();
    }
}
