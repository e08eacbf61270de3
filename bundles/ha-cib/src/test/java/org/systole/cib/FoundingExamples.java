package org.systole.cib;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The two configurations of the PVFS2 high-availability guide. The guide's own files are not ours to ship, so tests
 * read {@link HeartbeatConfigurations}, unless the system property {@code systole.examples} names a directory with the
 * originals. The same assertions hold for both.
 */
public final class FoundingExamples {
    private FoundingExamples() {}

    /** Four servers with a notification resource each, and a cloned fence device. */
    public static String of2006() {
        return originalOr("cib-pvfs2-2006.xml", HeartbeatConfigurations.withClonedFenceDevice());
    }

    /** Four servers and four IPMI devices; a stray end tag follows the start tags of server2 and server3. */
    public static String of2008() {
        return originalOr("cib-pvfs2-2008.xml", HeartbeatConfigurations.withIpmiDevicesAndStrayTags());
    }

    /** The number, from 1, of the line with a group's start tag. */
    public static int lineOfGroup(String text, String id) {
        List<String> lines = text.lines().map(String::strip).toList();
        return lines.indexOf("<group id=\"" + id + "\">") + 1;
    }

    private static String originalOr(String name, String substitute) {
        String directory = System.getProperty("systole.examples", "");
        try {
            return directory.isEmpty() ? substitute : Files.readString(Path.of(directory, name));
        } catch (IOException e) {
            throw new UncheckedIOException("systole.examples must name a directory with " + name, e);
        }
    }
}
