package org.systole.cli.migrate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.words.LocalSubcommands;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.support.CommandLines;

/** The arguments and exit codes of {@code systole migrate}. */
public final class MigrateCommand {
    private final Path home;
    private final Path base;
    private final String self;
    private final Terminal terminal;
    private String subcommand = "";
    private String ssh = "ssh -o BatchMode=yes";
    private Duration timeout = Duration.ofMinutes(3);
    private boolean force;
    private Parsed parsed;

    public MigrateCommand(Path home, Path base, String self, Terminal terminal) {
        this.home = home;
        this.base = base.toAbsolutePath();
        this.self = self;
        this.terminal = terminal;
    }

    /** Runs the command with the arguments that follow {@code migrate}. */
    public ExitCode run(List<String> arguments) {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            terminal.out(LocalSubcommands.MIGRATE.help());
            return ExitCode.OK;
        }
        if (String.join(" ", arguments).matches("probe-ports \\d{1,5} .+")) {
            return probePorts(arguments);
        }
        Optional<String> invalid = parse(arguments);
        if (invalid.isPresent()) {
            terminal.err("systole migrate: " + invalid.get() + "; see: systole migrate --help\n");
            return ExitCode.USAGE;
        }
        if (subcommand.equals("replay")) {
            return new ReplayCommand(parsed, timeout, terminal).run();
        }
        try {
            execute();
            return ExitCode.OK;
        } catch (MigrationException | IOException e) {
            terminal.err("systole migrate: " + (e instanceof IOException ? e.toString() : e.getMessage()) + "\n");
            if (Files.exists(base.resolve(JournalStore.FILE_NAME))) {
                terminal.err(
                        "The migration is unfinished, so the services may be unprotected. Finish it on this node with"
                                + " 'systole migrate takeover' or 'systole migrate back'.\n");
            }
            return ExitCode.ERROR;
        }
    }

    /** What {@link PortCheck} runs on each node. */
    private ExitCode probePorts(List<String> arguments) {
        try {
            PortProbe.run(
                            Integer.parseInt(arguments.get(1)),
                            arguments.subList(2, arguments.size()),
                            Duration.ofSeconds(20))
                    .forEach(line -> terminal.out(line + "\n"));
            return ExitCode.OK;
        } catch (MigrationException | IOException | IllegalArgumentException e) {
            terminal.err(e.getMessage() + "\n");
            return ExitCode.ERROR;
        }
    }

    private Optional<String> parse(List<String> arguments) {
        try {
            parsed = LocalSubcommands.MIGRATE.parse(arguments);
            subcommand = parsed.operands().stream().findFirst().orElse("");
            force = parsed.has("force");
            ssh = parsed.has("ssh") ? parsed.need("ssh") : ssh;
            timeout = parsed.seconds("timeout", timeout);
            boolean replay = subcommand.equals("replay");
            if (replay && parsed.operand(1, "the directory").isEmpty()) {
                return Optional.of("the directory is missing");
            }
            if (!replay && !String.join(" ", parsed.operands()).matches("check|takeover|back")) {
                return Optional.of("specify check, takeover, back or replay DIRECTORY");
            }
            return (replay ? List.of("ssh", "force") : List.of("crm-simulate", "corosync-conf", "strict"))
                    .stream()
                            .filter(parsed::has)
                            .findFirst()
                            .map(option -> "--" + option + " does not apply to " + subcommand);
        } catch (UsageError e) {
            return Optional.of(e.withoutHelpHint());
        }
    }

    private void execute() throws IOException {
        NodeShell shell = new NodeShell(self, ssh, timeout);
        requireRoot(shell, self, "");
        Installation installation = Installation.read(shell, home, base);
        PacemakerStack pacemaker = new PacemakerStack(installation);
        SystoleStack systole = new SystoleStack(installation);
        MigrationCheck check = new MigrationCheck(pacemaker, systole);
        Consumer<String> out = line -> terminal.out(line + "\n");
        if (subcommand.equals("check")) {
            check.toSystole().report(out, false);
            out.accept("Systole would not move or restart any service. Continue with: systole migrate takeover");
            return;
        }
        installation.addresses().forEach((node, address) -> requireRoot(installation.shell(), node, address));
        try (JournalStore store = new JournalStore(installation)) {
            if (subcommand.equals("takeover")) {
                new Migration(pacemaker, systole, store, out)
                        .run(() -> check.toSystole().report(out, force), force);
            } else {
                new Migration(systole, pacemaker, store, out)
                        .run(() -> check.toPacemaker().report(out, force), force);
            }
        }
    }

    /** A name that leads to another machine would leave the old manager running on the real node. */
    private static void requireRoot(NodeShell shell, String node, String address) {
        String login = shell.require(node, "echo \"$(id -un)@$(uname -n)\"").strip();
        if (!login.equals("root@" + node)
                && !(login.matches("root@\\S+")
                        && !address.isEmpty()
                        && !shell.require(node, "ip -o address show to " + CommandLines.quote(address))
                                .isBlank())) {
            throw new MigrationException(
                    "commands must run as root@" + node + " and print nothing else, but the login gave: " + login);
        }
    }
}
