package org.systole.api.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lets programs run like any others although they inherit what a node has before them: the nice value of the thread
 * that starts them, and the protection from the kernel's out-of-memory killer.
 */
final class Ordinary {
    /** Field 19 of {@code stat} in proc(5), counted from behind the name, which may hold anything. */
    private static final int NICE_AFTER_NAME = 16;

    /** The variables are set under systemd, by {@code lib/systemd.sh}. */
    private static final String SCRIPT = "{ echo 0 >/proc/self/oom_score_adj;"
            + " [ -z \"$SYSTOLE_RESOURCE_CGROUP\" ] || echo 0 >\"$SYSTOLE_RESOURCE_CGROUP/cgroup.procs\";"
            + " [ -z \"$SYSTOLE_RESOURCE_NOFILE\" ] || ulimit -S -n \"$SYSTOLE_RESOURCE_NOFILE\";"
            + " } 2>/dev/null; exec \"$@\"";

    private final Path proc;
    private final String path;

    /** @param path where programs are looked up, as in {@code PATH} */
    Ordinary(Path proc, String path) {
        this.proc = proc;
        this.path = path;
    }

    static Ordinary local() {
        return new Ordinary(Path.of("/proc"), String.valueOf(System.getenv("PATH")));
    }

    /** The words to start instead; the same where nothing is to be given back. */
    List<String> words(List<String> words) {
        int nice = nice();
        boolean isProtected = isProtected();
        // What is not there is not started, and its caller is to hear that from the system.
        if ((nice >= 0 && !isProtected) || !isThere(words.get(0))) {
            return words;
        }
        Stream<String> before = isProtected ? Stream.of("/bin/sh", "-c", SCRIPT, "sh") : Stream.empty();
        Stream<String> nicer = Stream.of("nice", "-n", String.valueOf(Math.max(0, -nice)));
        return Stream.of(before, nicer, words.stream()).flatMap(all -> all).toList();
    }

    /** Whether {@code nice}, the last of the words before the program, ended because it could not execute it. */
    static boolean couldNotExecute(String program, int exit, String errors) {
        return (exit == 126 || exit == 127) && errors.matches("nice: ." + Pattern.quote(program) + ".: .*\\R?");
    }

    private int nice() {
        String stat = read("thread-self/stat");
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ");
        return fields.length > NICE_AFTER_NAME ? Integer.parseInt(fields[NICE_AFTER_NAME]) : 0;
    }

    private boolean isProtected() {
        return read("self/oom_score_adj").startsWith("-") || System.getenv("SYSTOLE_RESOURCE_NOFILE") != null;
    }

    private String read(String file) {
        try {
            return Files.readString(proc.resolve(file));
        } catch (IOException e) {
            return ""; // no Linux, or no /proc: nothing is known to give back
        }
    }

    private boolean isThere(String program) {
        return program.contains("/")
                ? Files.isExecutable(Path.of(program))
                : Stream.of(path.split(":")).anyMatch(d -> Files.isExecutable(Path.of(d, program)));
    }
}
