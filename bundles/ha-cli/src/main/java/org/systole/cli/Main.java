package org.systole.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.systole.api.linux.KernelFile;
import org.systole.cli.agent.ActiveResources;
import org.systole.cli.agent.AgentCommand;
import org.systole.cli.device.DeployedTools;
import org.systole.cli.shadow.CrmShadow;
import org.systole.cli.shadow.Shadows;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ExitCode;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.socket.Conversation;
import org.systole.core.command.words.Subcommand;

/** Entry point of every command: the first argument is the name it was called by. */
public final class Main {
    private static final String DEFAULT_BASE = "/var/lib/systole";
    private static final String CLEAR_SCREEN = "\033[H\033[2J";

    /** A word that gives {@code crm_simulate} something other than the running cluster; flags may stand before. */
    private static final String FILE_TO_SIMULATE =
            "-[$acpQRsSAUVX]*[pxP].*|--(xml-file|profile)(=.*)?|--xml-pipe|--batch";

    /** What every program answers without a node. */
    private static final String ASKED_OF_ALL = "--help(-[a-z]+)?|-\\?|--version|-\\$";

    /** What {@code cibadmin} does with the XML it is given, or with none. */
    private static final Set<String> WITHOUT_NODE =
            Set.of("-a", "--empty", "-5", "--md5-sum", "-6", "--md5-sum-versioned");

    /** What a node knows of its agents and drivers, where one runs, and no file does. */
    private static final String ABOUT_AGENTS =
            "--(show-metadata|list-agents|list-standards|list-ocf-[a-z]+|list-installed|metadata|class)(=.*)?";

    private final Map<String, String> environment;
    private final LocalTerminal terminal;
    private final boolean screen;

    /** @param screen whether the output is a screen that can be cleared between two displays */
    Main(Map<String, String> environment, LocalTerminal terminal, boolean screen) {
        this.environment = environment;
        this.terminal = terminal;
        this.screen = screen;
    }

    public static void main(String[] arguments) {
        boolean screen = System.console() != null;
        int code;
        try {
            code = new Main(System.getenv(), LocalTerminal.ofProcess(), screen).run(List.of(arguments));
        } catch (UncheckedIOException e) {
            // Whoever read our output, such as head, has read enough.
            code = ExitCode.ERROR.number();
        }
        System.exit(code);
    }

    /** Runs a command line; answers the exit code. */
    int run(List<String> arguments) {
        List<String> line = new ArrayList<>(arguments);
        Optional<String> given = takeBase(line);
        if (given.filter(String::isEmpty).isPresent()) {
            terminal.err("--base needs an argument: the directory of the node\n");
            return ExitCode.USAGE.number();
        }
        if (line.size() > 1 && line.get(0).equals("systole") && line.get(1).equals("agent")) {
            return agent(line.subList(2, line.size()), given);
        }
        String base = given.orElseGet(() -> environment.getOrDefault("SYSTOLE_BASE", DEFAULT_BASE));
        Optional<Subcommand> setup =
                line.size() > 1 && line.get(0).equals("systole") ? SetupCommands.named(line.get(1)) : Optional.empty();
        if (setup.isPresent()) {
            given.filter(any -> !line.get(1).equals("migrate"))
                    .ifPresent(directory -> line.add(2, "--base=" + directory));
            Path home = Path.of(environment.getOrDefault("SYSTOLE_HOME", "/opt/systole"));
            return new SetupCommands(home, Path.of(base).toAbsolutePath().normalize(), hostName(), terminal)
                    .run(setup.get(), line.subList(2, line.size()));
        }
        if (!line.isEmpty() && line.get(0).equals("crm_mon")) {
            terminal.createPublicFiles();
        }
        if (!line.isEmpty() && line.get(0).equals("crm_shadow")) {
            ClusterItself cluster = new ClusterItself(environment, given);
            return new CrmShadow(environment, terminal, cluster)
                    .run(line.subList(1, line.size()))
                    .number();
        }
        if (needsNoNode(line)) {
            return withoutNode(line, given, installed -> installed);
        }
        Optional<String> named = Commands.cibFile(line);
        if (named.isPresent()) {
            return onFile(line, named.get(), given);
        }
        Optional<String> copy = given.isEmpty() ? Shadows.active(environment) : Optional.empty();
        if (copy.isPresent() && !Files.exists(Shadows.file(environment, copy.get()))) {
            terminal.err(
                    "$CIB_shadow: shadow copy " + copy.get() + " does not exist; create it with crm_shadow --create\n");
            return ExitCode.NO_SUCH_OBJECT.number();
        }
        String cibFile = copy.map(name -> Shadows.file(environment, name).toString())
                .orElseGet(() -> environment.getOrDefault("CIB_file", ""));
        boolean knownToNode = line.stream().anyMatch(w -> w.matches(ABOUT_AGENTS))
                && Files.exists(Conversation.socketIn(Path.of(base)));
        if (!cibFile.isEmpty() && given.isEmpty() && !knownToNode) {
            return onFile(line, cibFile, given);
        }
        if (line.size() > 1 && line.get(0).equals("systole") && line.get(1).equals("report")) {
            Path node = Path.of(base);
            if (Files.isReadable(node.resolve("ha.cf")) && !new NodeClient(node, terminal).answers()) {
                return local(line, new StoppedNode(node, environment.getOrDefault("SYSTOLE_NODE", hostName())));
            }
        }
        return onNode(line, Path.of(base));
    }

    /** Takes {@code --base DIR} out of the words; an empty answer inside the Optional means its argument is missing. */
    private static Optional<String> takeBase(List<String> line) {
        for (int i = 1; i < line.size() && !line.get(i).equals("--"); i++) {
            if (line.get(i).startsWith("--base=")) {
                return Optional.of(line.remove(i).substring("--base=".length()));
            }
            if (line.get(i).equals("--base")) {
                line.remove(i);
                return Optional.of(i < line.size() ? line.remove(i) : "");
            }
        }
        return Optional.empty();
    }

    /** Help, and programs that work on files they are given. */
    private static boolean needsNoNode(List<String> line) {
        if (line.isEmpty() || line.stream().anyMatch(w -> w.matches(ASKED_OF_ALL))) {
            return true;
        }
        return switch (line.get(0)) {
            case "crm_verify" -> line.stream().noneMatch(w -> w.equals("--live-check") || w.matches("-[VQ]*L[VQ]*"));
            case "crm_simulate" -> line.stream().anyMatch(w -> w.matches(FILE_TO_SIMULATE));
            case "cibadmin" -> !Collections.disjoint(line, WITHOUT_NODE);
            case "systole" ->
                line.size() == 1
                        || line.get(1).matches("-h|help")
                        || (line.get(1).matches("verify|simulate")
                                && line.stream().anyMatch(w -> w.matches("(-V*f|--file).*")));
            case "crm_diff", "crm_error", "iso8601" -> true;
            case "crm_rule" -> line.stream().anyMatch(w -> w.matches("-[cV]*X.*|--xml-text(=.*)?"));
            default -> false;
        };
    }

    /** A configuration is verified against the agents and drivers of the installation that this belongs to. */
    private int withoutNode(List<String> line, Optional<String> base, UnaryOperator<ClusterAccess> cluster) {
        String home = environment.getOrDefault("SYSTOLE_HOME", "");
        if (home.isEmpty() || !String.join(" ", line).matches("(?s)(crm_verify|systole verify)( .*)?")) {
            return local(line, cluster.apply(new NoCluster()));
        }
        try (DeployedTools drivers = new DeployedTools(Path.of(home), node(base), terminal::err)) {
            return local(line, cluster.apply(new NoCluster(drivers, drivers::describe)));
        }
    }

    /** The directory of this machine's node, if it has one. */
    private Optional<Path> node(Optional<String> base) {
        return Optional.of(Path.of(base.orElseGet(() -> environment.getOrDefault("SYSTOLE_BASE", DEFAULT_BASE))))
                .filter(Files::isDirectory);
    }

    /** Works beside a node and without one, with the plug-ins of the installation this script belongs to. */
    private int agent(List<String> words, Optional<String> base) {
        String home = environment.getOrDefault("SYSTOLE_HOME", "");
        if (home.isEmpty()) {
            terminal.err("systole agent: $SYSTOLE_HOME is not set; use bin/systole of the distribution\n");
            return ExitCode.USAGE.number();
        }
        // With a base, the query goes to the node even if the environment names a file or a shadow copy.
        ActiveResources active = node(base)
                .filter(directory -> new NodeClient(directory, terminal).answers())
                .map(directory -> new ClusterItself(environment, Optional.of(directory.toString())))
                .map(cluster -> new ActiveResources(() -> cluster.ask(List.of("cibadmin", "--query"))))
                .orElse(ActiveResources.NONE);
        String machine = environment.getOrDefault("SYSTOLE_NODE", hostName());
        return AgentCommand.run(words, Path.of(home), node(base), machine, terminal, active);
    }

    private static String hostName() {
        return KernelFile.text(Path.of("/proc/sys/kernel/hostname"))
                .orElse("localhost")
                .strip();
    }

    private int onFile(List<String> line, String file, Optional<String> base) {
        try {
            return withoutNode(line, base, FileCluster.open(file, terminal)::describedBy);
        } catch (Refusal e) {
            terminal.err("$CIB_file: " + e.getMessage() + "\n");
            return e.code().number();
        }
    }

    private int local(List<String> line, ClusterAccess cluster) {
        Clock clock = Clock.systemDefaultZone();
        Session.Surroundings surroundings =
                new Session.Surroundings(cluster, entry -> {}, PlanForecast.withScheduler(clock), clock);
        return new Commands(surroundings, this::bug).run(line, terminal).number();
    }

    /** The details help nobody but us, so they are printed only on request. */
    private void bug(String program, RuntimeException bug) {
        if (environment.containsKey("SYSTOLE_DEBUG")) {
            StringWriter text = new StringWriter();
            bug.printStackTrace(new PrintWriter(text));
            terminal.err(text.toString());
        } else {
            terminal.err(
                    program + ": to get the details for a bug report, set SYSTOLE_DEBUG=1 and repeat the command\n");
        }
    }

    private int onNode(List<String> line, Path base) {
        NodeClient client = new NodeClient(base, terminal);
        int code = client.run(line);
        for (long wait = terminal.takeAgain(); wait >= 0; wait = terminal.takeAgain()) {
            pause(wait);
            if (screen) {
                terminal.out(CLEAR_SCREEN);
            }
            code = client.run(line);
        }
        return code;
    }

    private static void pause(long millis) {
        try {
            if (new CountDownLatch(1).await(millis, TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("this latch is never counted down");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
