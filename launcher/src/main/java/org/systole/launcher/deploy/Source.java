package org.systole.launcher.deploy;

import java.nio.file.Path;

/**
 * A bundle or settings file that can be used.
 *
 * @param file as the operator knows it
 * @param content a copy that only the node changes, or the file itself
 */
record Source(PlugInFile file, Path content) {
    static Source of(PlugInFile file) {
        return new Source(file, file.path());
    }

    String name() {
        return file.symbolicName();
    }

    /** The description of the copy. */
    PlugInFile atContent() {
        return file.at(content);
    }
}
