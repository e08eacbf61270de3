package org.systole.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The bundles use {@code ha-support} for threads, parsers and the replacement of files, instead of their own code. */
class SupportLibraryTest {
    private static final Pattern DAEMON = Pattern.compile("\\bsetDaemon\\b");
    private static final Pattern PERIODIC = Pattern.compile("\\bschedule(WithFixedDelay|AtFixedRate)\\b");
    private static final Pattern RENAME = Pattern.compile("\\bFiles\\s*(\\.|::)\\s*move\\b|\\brenameTo\\b");

    /** Returns the name of the file once for each match in the product code of the bundles. */
    private static List<String> uses(Pattern pattern) throws IOException {
        List<String> names = new ArrayList<>();
        for (Path file : Source.files()) {
            if (Source.root().relativize(file).toString().matches("bundles/[^/]+/src/main/.*\\.java")) {
                pattern.matcher(Files.readString(file))
                        .results()
                        .forEach(match -> names.add(file.getFileName().toString()));
            }
        }
        return names;
    }

    @Test
    void daemonThreadsComeFromOneFactory() throws IOException {
        assertThat(uses(DAEMON))
                .as("use DaemonThreads, or EssentialThread if the node cannot work without the thread")
                .containsExactlyInAnyOrder(
                        "DaemonThreads.java",
                        "EssentialThread.java",
                        // The plug-in API is published without dependencies.
                        "Bounded.java",
                        "Command.java",
                        "Drain.java");
    }

    @Test
    void xmlParsersComeFromOneFactory() throws IOException {
        Pattern parser = Pattern.compile("\\b(XMLInput|SAXParser|Transformer|Schema)Factory\\s*\\.new"
                + "|newDocumentBuilder\\(\\)(?!\\s*\\.newDocument\\(\\))");
        assertThat(uses(parser))
                .as("use XmlParsers; the default limits of a parser differ between versions of Java")
                .containsExactly("XmlParsers.java");
    }

    @Test
    void booleansHaveOneParser() throws IOException {
        String word = "(?:true|false|yes|no|on)";
        // Two words in a list or among the alternatives of a pattern, or one word and its digit.
        Pattern wordList = Pattern.compile(
                "\"(true|yes)\", (\"\\w\", )?\"(true|yes|on|1|no)\"|\"(false|no)\", (\"\\w\", )?\"(false|no|off|0)\""
                        + "|\"[01]\", \"" + word + "\"|[\"()|](true|false|yes|no)\\|(" + word + "|off|[yn01])[\"|)]");
        assertThat(uses(wordList).stream().distinct())
                .as("use Booleans.parse; list a foreign syntax here")
                .containsExactlyInAnyOrder(
                        "Booleans.java",
                        // The values that a form offers.
                        "Station.java",
                        // The type boolean of XML Schema.
                        "Values.java",
                        // The literals of JSON.
                        "JsonText.java",
                        // The syntax of PVFS2's files.
                        "Pvfs2FileCheck.java",
                        // Values of other programs' options that are not passwords.
                        "SecretScanner.java");
    }

    @Test
    void periodicTasksSurviveAFailure() throws IOException {
        List<String> unguarded = uses(PERIODIC);
        unguarded.removeAll(uses(Pattern.compile("(new|class) PeriodicExecutor\\b")));

        assertThat(unguarded)
                .as("use PeriodicExecutor; the JDK's executors silently end a periodic task that throws")
                .containsExactlyInAnyOrder(
                        // JGroups' timer repeats a task that has failed.
                        "ProtocolTimer.java", "Relay.java", "SilenceWatch.java", "StallMonitor.java", "Ticks.java");
    }

    @Test
    void filesAreReplacedThroughAtomicFile() throws IOException {
        assertThat(uses(RENAME))
                .as("use AtomicFile to replace a file; list any other rename here, with its reason")
                .containsExactlyInAnyOrder(
                        "AtomicFile.java",
                        // ReservedFile exchanges two files.
                        "LocalDisk.java",
                        // Moves a directory to a new name.
                        "SetAsideReview.java",
                        // Raft storage needs an interface into which tests can inject faults.
                        "FileOperations.java",
                        // Writes two files before it renames either, and rolls back on failure.
                        "NodeDirectory.java",
                        "NodeDirectory.java",
                        // The name of a file in the inbox is its state.
                        "PluginInbox.java",
                        // The name of an upload is its checksum, which is known only at its end.
                        "JarStore.java",
                        // keytool writes the temporary file.
                        "Certificates.java",
                        // These rotate or quarantine existing files.
                        "AuditFiles.java",
                        "DamagedLogs.java",
                        "FileAudit.java",
                        "NewNode.java",
                        "PlanFiles.java",
                        "UnfinishedStorage.java");
    }
}
