package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.differ.DiffPluginImpl;
import aQute.bnd.service.diff.Delta;
import aQute.bnd.service.diff.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;
import org.systole.testbed.story.Workspace;

/** The committed {@link ReleasedFiles} are what the releases produce. The new ones stay in itests/target/released. */
@Tag("cluster")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ReleasedFilesIT {
    private static final Path PRODUCED = Workspace.find().root().resolve("itests/target/released");

    @BeforeAll
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    static void runTheReleases(@TempDir Path work) throws IOException, ClassNotFoundException {
        Programs.require(List.of("rm", "-rf", PRODUCED.toString()));
        for (Released release : Released.values()) {
            ReleasedFiles files = ReleasedFiles.below(PRODUCED, release);
            ReleasedInterfaces interfaces =
                    new ReleasedInterfaces(release.distribution(work.resolve(release.toString())));
            Files.createDirectories(files.directory());
            Files.copy(interfaces.apiJar(), files.apiJar());
            Files.write(files.beanMethods(), interfaces.beanMethods());
            SortedSet<String> options = interfaces.commandOptions();
            assertThat(interfaces.commands()).allMatch(command -> options.contains(command + " --help"));
            Files.write(files.commandOptions(), options);
        }
        StoredDirectories.write(PRODUCED, work);
    }

    @ParameterizedTest
    @EnumSource
    void theInterfacesAreThoseOfTheRelease(Released release) throws Exception {
        ReleasedFiles committed = ReleasedFiles.committed(release);
        ReleasedFiles produced = ReleasedFiles.below(PRODUCED, release);

        assertThat(committed.beanMethods()).hasSameTextualContentAs(produced.beanMethods());
        assertThat(committed.commandOptions()).hasSameTextualContentAs(produced.commandOptions());
        // Another JDK compiles other bytes, so the jars are compared by their API.
        assertThat(api(committed).diff(api(produced)).getDelta()).isEqualTo(Delta.UNCHANGED);
    }

    /** The stored bytes differ in each run, because they contain times and random identifiers. */
    @ParameterizedTest
    @EnumSource
    void theStoredDataHasTheSameFilesAndConfiguration(Released release) {
        ReleasedFiles committed = ReleasedFiles.committed(release);
        ReleasedFiles produced = ReleasedFiles.below(PRODUCED, release);

        assertThat(fileNames(committed)).isEqualTo(fileNames(produced));
        assertThat(committed.configuration()).hasSameTextualContentAs(produced.configuration());
        if (release.logFormat() >= 5) {
            assertThat(committed.exportedYaml()).hasSameTextualContentAs(produced.exportedYaml());
        }
    }

    /** A release refuses or misreads data that a later version has written. */
    @ParameterizedTest
    @EnumSource
    void theReleaseItselfOpensTheCommittedDirectory(Released release) {
        try (Bed bed = StoredDirectories.createBed("released-files")) {
            ReleasedNode node = new ReleasedNode(bed);
            StoredDirectories.restore(release, bed);
            release.install(bed, StoredDirectories.NODE);
            bed.startNode(StoredDirectories.NODE);

            node.awaitRunning("a", "b", "cp");
            assertThat(ReleasedFiles.committed(release).configuration())
                    .hasContent(node.require("cibadmin", "-Q", "-o", "configuration"));
        }
    }

    private static Tree api(ReleasedFiles files) throws Exception {
        return new DiffPluginImpl().tree(files.apiJar().toFile()).get("<api>");
    }

    /** Returns the names in the archive, without the indexes, UUIDs and checksums in them. */
    private static List<String> fileNames(ReleasedFiles files) {
        return Programs.require(List.of("tar", "-tzf", files.baseArchive().toString()))
                .lines()
                // A release writes these on a timer, so maybe not before it stops.
                .filter(name -> !name.matches("\\./(ha\\.cf\\.before|var/last-active)"))
                .map(name -> name.replaceAll("[0-9a-f-]{36,}|[0-9]+", "N"))
                .distinct()
                .sorted()
                .toList();
    }
}
