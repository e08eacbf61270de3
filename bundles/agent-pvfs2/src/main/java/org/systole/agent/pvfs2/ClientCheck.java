package org.systole.agent.pvfs2;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.process.Command;
import org.systole.api.process.Deadline;

/**
 * Lists a directory, reads a file that has a strip on every server, and creates another one on all of them.
 *
 * <p>The programs of a default build can neither overwrite nor remove a file. So the striped file is written once, and
 * the other one gets the same name: the client creates its parts, is refused the name, and removes them again. Each
 * program also fetches the configuration from every server, including those that hold only metadata.
 */
final class ClientCheck {
    private static final String MOUNT_POINT = "/systole-pvfs2";
    private static final String DIRECTORY = MOUNT_POINT + "/.systole-check";
    private static final List<String> PROGRAMS =
            List.of("pvfs2-statfs", "pvfs2-ls", "pvfs2-mkdir", "pvfs2-cp", "pvfs2-touch");
    private static final int STRIP_BYTES = 32;
    private static final int MAX_REASON_CHARACTERS = 200;

    /** The loader's exit code for a missing library. */
    private static final int CANNOT_LOAD = 127;

    /** Doubles with each file of the last day, so that a lasting fault leaves few of them. */
    private static final Duration REPLACEMENT_DELAY = Duration.ofSeconds(5);

    private static final int MAX_DOUBLINGS = 14;

    private static final Pattern SERVERS = Pattern.compile("total number of servers[^:\\n]*: *([1-9][0-9]{0,3})\\s");
    private static final Pattern LOG_PREFIX = Pattern.compile("^\\[[A-Z] [^]]*] *| \\(error class: \\d+\\)$");

    private final Machine machine;
    private final InstantSource clock;
    private final Path tab;
    private final Path source;

    /** Ends an attempt. */
    private static final class Unsuccessful extends Exception {
        private static final long serialVersionUID = 1;

        private final Status status;

        Unsuccessful(Result result) {
            super(result.reason());
            this.status = result.status();
        }
    }

    /** @param url of one server and the file system, as in {@code pvfs2tab} */
    ClientCheck(Machine machine, InstantSource clock, Path local, String url) throws IOException {
        this.machine = machine;
        this.clock = clock;
        this.tab = Files.writeString(local.resolve("pvfs2tab"), url + " " + MOUNT_POINT + " pvfs2 defaults 0 0\n");
        this.source = local.resolve("content");
    }

    static Result impossible(String reason) {
        return new Result(Status.DEGRADED, "the file system cannot be checked from this node: " + reason);
    }

    /** Passes, fails, or is {@link #impossible}. */
    Result attempt(Deadline deadline) throws InterruptedException, IOException {
        Optional<String> missing = PROGRAMS.stream()
                .filter(program -> machine.programs().find(program).isEmpty())
                .findFirst();
        if (missing.isPresent()) {
            return impossible(missing.get() + " is not in /usr/local/bin, /usr/bin or the PATH; install it");
        }
        try {
            String file = intactFile(countServers(deadline), deadline);
            Command.Completed creation = run(deadline, "pvfs2-touch", "-r", file);
            return creation.err().contains("File exists") ? Result.ok() : failure("create a file", creation);
        } catch (Unsuccessful e) {
            return new Result(e.status, e.getMessage());
        }
    }

    /** While a server is being added, the local configuration has more of them than the file system. */
    private int countServers(Deadline deadline) throws InterruptedException, Unsuccessful {
        Command.Completed statistics = run(deadline, "pvfs2-statfs", "-m", MOUNT_POINT);
        Matcher count = SERVERS.matcher(statistics.out());
        if (!statistics.ok() || !count.find()) {
            throw new Unsuccessful(failure("reach all servers", statistics));
        }
        return Integer.parseInt(count.group(1));
    }

    /** A file is named after the number of servers and its time. An interrupted write leaves a damaged one. */
    private String intactFile(int servers, Deadline deadline) throws InterruptedException, IOException, Unsuccessful {
        NavigableSet<Long> times = list(servers, deadline);
        long now = clock.instant().getEpochSecond();
        if (!times.isEmpty()) {
            Optional<Result> failure = read(path(servers, times.last()), servers, deadline);
            if (failure.isEmpty()) {
                return path(servers, times.last());
            }
            int recent = times.tailSet(now - Duration.ofDays(1).toSeconds()).size();
            long delay = REPLACEMENT_DELAY.toSeconds() << Math.min(recent, MAX_DOUBLINGS);
            if (deadline.passed() || Math.abs(now - times.last()) < delay) {
                throw new Unsuccessful(failure.get());
            }
        }
        String file = path(servers, times.isEmpty() ? now : Math.max(now, times.last() + 1));
        String local = Files.writeString(source, content(servers)).toString();
        String strip = String.valueOf(STRIP_BYTES);
        Command.Completed write = run(deadline, "pvfs2-cp", "-s", strip, "-n", String.valueOf(servers), local, file);
        Optional<Result> failure =
                write.ok() ? read(file, servers, deadline) : Optional.of(failure("write a file", write));
        if (failure.isPresent()) {
            throw new Unsuccessful(failure.get());
        }
        return file;
    }

    /** Creates the directory if it is missing, for which {@code pvfs2-ls} also exits with 0. */
    private NavigableSet<Long> list(int servers, Deadline deadline) throws InterruptedException, Unsuccessful {
        Command.Completed listing = run(deadline, "pvfs2-ls", DIRECTORY);
        if (listing.ok() && listing.err().contains("No such file")) {
            Command.Completed creation = run(deadline, "pvfs2-mkdir", "-m", "755", DIRECTORY);
            if (!creation.ok()) {
                throw new Unsuccessful(failure("create a directory", creation));
            }
        } else if (!listing.ok() || listing.err().contains("PVFS_sys_")) {
            throw new Unsuccessful(failure("list a directory", listing));
        }
        requireAllServers(servers, listing.out());
        return listing.out()
                .lines()
                .map(String::strip)
                .filter(name -> name.matches(servers + "-[1-9][0-9]{0,11}"))
                .map(name -> Long.parseLong(name.substring(name.indexOf('-') + 1)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** A configuration from before a server was added, as in an old backup, works except for that server's files. */
    private static void requireAllServers(int servers, String listing) throws Unsuccessful {
        int most = listing.lines()
                .map(String::strip)
                .filter(name -> name.matches("[1-9][0-9]{0,3}-[0-9]+"))
                .mapToInt(name -> Integer.parseInt(name.substring(0, name.indexOf('-'))))
                .max()
                .orElse(0);
        if (most > servers) {
            throw new Unsuccessful(new Result(
                    Status.DEGRADED,
                    "the file system once had " + most + " servers, and now has " + servers + ", so files may be"
                            + " unreadable; add the others with systole pvfs2 setup, or delete /.systole-check/" + most
                            + "-* in the file system if they were retired"));
        }
    }

    /** {@code pvfs2-cp} can exit with 0 after a failed read. */
    private Optional<Result> read(String file, int servers, Deadline deadline)
            throws InterruptedException, Unsuccessful {
        String content = content(servers);
        // The default buffer costs four times the CPU time.
        Command.Completed copy = run(deadline, "pvfs2-cp", "-b", String.valueOf(content.length()), file, "/dev/stdout");
        if (copy.ok() && copy.out().equals(content)) {
            return Optional.empty();
        }
        return Optional.of(
                copy.ok() && copy.err().isBlank()
                        ? Result.failed("a client reads wrong data from " + file.substring(MOUNT_POINT.length()))
                        : failure("read a file", copy));
    }

    private static String path(int servers, long time) {
        return DIRECTORY + "/" + servers + "-" + time;
    }

    private static String content(int servers) {
        return IntStream.range(0, servers)
                .mapToObj(strip -> String.format(Locale.ROOT, "Systole checks this strip: %04d\n", strip))
                .collect(Collectors.joining());
    }

    private Command.Completed run(Deadline deadline, String program, String... arguments)
            throws InterruptedException, Unsuccessful {
        if (deadline.passed()) {
            throw new Unsuccessful(Result.failed("the servers respond too slowly"));
        }
        Command.Completed completed = machine.commands()
                .run(
                        Command.of(machine.programs().find(program).orElse(program), arguments)
                                .environment(Map.of("PVFS2TAB_FILE", tab.toString())),
                        deadline.left());
        if (completed.notStarted()
                || completed.exit() == CANNOT_LOAD
                || completed.err().contains("invalid option")) {
            throw new Unsuccessful(impossible(completed.summary()));
        }
        return completed;
    }

    /** The programs name the server in their first lines, and end with general remarks. */
    private static Result failure(String action, Command.Completed completed) {
        List<String> lines = completed
                .err()
                .lines()
                .map(line -> LOG_PREFIX.matcher(line).replaceAll("").strip())
                .filter(line -> !line.isEmpty())
                .distinct()
                .limit(2)
                .toList();
        String said = lines.isEmpty()
                ? completed.timedOut() ? "a server does not respond" : completed.summary()
                : String.join("; ", lines);
        return Result.failed(
                "a client cannot " + action + ": " + said.substring(0, Math.min(said.length(), MAX_REASON_CHARACTERS)));
    }
}
