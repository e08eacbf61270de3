package org.systole.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.Show;
import org.systole.cib.report.XmlReport;

/** Debian's exporter, fed with what our commands print, tells nothing that a node does not tell itself. */
class FamiliarNamesTest {
    private static final String EXPORTER = "/usr/bin/ha_cluster_exporter";

    @TempDir
    Path directory;

    private Path says(String name, Element document) throws IOException {
        Path text = Files.writeString(directory.resolve(name + ".xml"), Xml.print(document));
        Path script = Files.writeString(directory.resolve(name), "#!/bin/sh\nexec cat '" + text + "'\n");
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    private Map<String, Double> exported(FakeCluster cluster) throws IOException {
        Element report = XmlReport.of(
                Reading.of(cluster.snapshot()).report(),
                new Show(Set.of(Show.Part.values()), Instant.EPOCH, ZoneOffset.UTC),
                "crm_mon");
        int port = Scraped.freePort();
        Process exporter = new ProcessBuilder(
                        EXPORTER,
                        "--web.listen-address=127.0.0.1:" + port,
                        "--crm-mon-path=" + says("crm_mon", report),
                        "--cibadmin-path=" + says("cibadmin", cluster.cib()))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        try {
            Map<String, Double> all = new TreeMap<>();
            await().atMost(Duration.ofSeconds(30))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> {
                        all.putAll(Scraped.of(port, "/metrics").series());
                        return !all.isEmpty();
                    });
            all.keySet().removeIf(s -> !s.startsWith("ha_cluster_pacemaker"));
            return all;
        } finally {
            exporter.destroyForcibly();
        }
    }

    @Test
    void areAllThereWithTheSameValues() throws IOException {
        Program.needed(EXPORTER, "prometheus-hacluster-exporter");
        FakeCluster cluster = new FakeCluster()
                .option("stonith-enabled", "false")
                .group("web", "node1")
                .group("mail", "node2")
                .group("idle", "")
                .promotable("db")
                .on("node2!", "db")
                .failed("mail-fs", true);
        Watch watch = new Watch(cluster, Clock.systemUTC());
        watch.refresh();
        Map<String, Double> ours =
                new Scraped(200, "", new String(watch.scrape(Sheet.Format.PROMETHEUS, false))).series();

        Map<String, Double> theirs = exported(cluster);

        assertThat(theirs).hasSizeGreaterThan(50);
        List<String> different = new ArrayList<>();
        theirs.forEach((series, value) -> {
            if (!value.equals(ours.get(series))) {
                different.add(series + " " + value + ", ours " + ours.get(series));
            }
        });
        assertThat(different).isEmpty();
    }
}
