package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.differ.Baseline;
import aQute.bnd.differ.DiffPluginImpl;
import aQute.bnd.osgi.Jar;
import aQute.bnd.osgi.Processor;
import aQute.bnd.service.diff.Delta;
import aQute.bnd.service.diff.Diff;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.testbed.story.Workspace;

/** What was written against a released version finds all that it calls in the built one. */
class ReleasedInterfacesIT {
    private static ReleasedInterfaces built;
    private static SortedSet<String> builtOptions;

    @BeforeAll
    static void readTheBuiltVersion() throws IOException {
        built = new ReleasedInterfaces(Workspace.find().distribution().orElseThrow());
        builtOptions = built.commandOptions();
    }

    @ParameterizedTest
    @EnumSource
    void plugInsGoOnBeingCompiledAndLoaded(Released release) throws Exception {
        try (Jar older = new Jar(ReleasedFiles.committed(release).apiJar().toFile());
                Jar newer = new Jar(built.apiJar().toFile());
                Processor bnd = new Processor()) {
            List<Diff> packages = new Baseline(bnd, new DiffPluginImpl())
                    .baseline(newer, older, null).stream()
                            .map(info -> info.packageDiff)
                            .toList();
            assertThat(packages).as("packages compared").hasSizeGreaterThan(5);
            assertThat(packages.stream().flatMap(ReleasedInterfacesIT::breaks)).isEmpty();
        }
    }

    /** The innermost things that are gone or other than whoever uses them knows them. */
    private static Stream<String> breaks(Diff diff) {
        if (diff.getDelta() != Delta.MAJOR && diff.getDelta() != Delta.REMOVED) {
            return Stream.empty();
        }
        List<String> within = diff.getChildren().stream()
                .flatMap(ReleasedInterfacesIT::breaks)
                .toList();
        return within.isEmpty()
                ? Stream.of(diff.getDelta() + " " + diff.getType() + " " + diff.getName())
                : within.stream().map(w -> diff.getName() + ": " + w);
    }

    @ParameterizedTest
    @EnumSource
    void beansHaveAllTheirAttributesAndOperations(Released release) throws Exception {
        List<String> before =
                Files.readAllLines(ReleasedFiles.committed(release).beanMethods());
        assertThat(before).hasSizeGreaterThan(50);
        assertThat(built.beanMethods()).containsAll(before);
    }

    @ParameterizedTest
    @EnumSource
    void commandsKnowAllTheirOptions(Released release) throws IOException {
        List<String> before =
                Files.readAllLines(ReleasedFiles.committed(release).commandOptions());
        assertThat(before).contains("systole --help", "cibadmin --help");
        assertThat(builtOptions).containsAll(before);
    }
}
