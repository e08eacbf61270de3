package org.systole.itests.cluster;

import java.nio.file.Path;
import org.systole.testbed.story.Workspace;

/**
 * What one release produced. The repository has a copy for each release, so that the gate needs to build none of them.
 * {@code ReleasedFilesIT} produces the files again and compares them with the copies.
 */
record ReleasedFiles(Path directory) {
    static ReleasedFiles committed(Released release) {
        return below(Workspace.find().root().resolve("itests/src/test/released"), release);
    }

    static ReleasedFiles below(Path parent, Released release) {
        return new ReleasedFiles(parent.resolve(release.toString()));
    }

    /** The base directory that a node left when it stopped, without its cache of bundles. */
    Path baseArchive() {
        return directory.resolve("base.tar.gz");
    }

    /** The configuration as that node printed it. */
    Path configuration() {
        return directory.resolve("configuration.xml");
    }

    /** The output of {@code systole backup}, from log format 5 on. */
    Path backup() {
        return directory.resolve("cluster.backup");
    }

    /** The output of {@code systole config export}, from log format 5 on. */
    Path exportedYaml() {
        return directory.resolve("cluster.yaml");
    }

    Path apiJar() {
        return directory.resolve("ha-api.jar");
    }

    Path beanMethods() {
        return directory.resolve("bean-methods.txt");
    }

    Path commandOptions() {
        return directory.resolve("command-options.txt");
    }
}
