package org.systole.core.command.program;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.core.command.ExitCode;
import org.systole.core.command.pacemaker.AttrdUpdater;
import org.systole.core.command.pacemaker.Cibadmin;
import org.systole.core.command.pacemaker.Cibsecret;
import org.systole.core.command.pacemaker.CorosyncCfgtool;
import org.systole.core.command.pacemaker.CorosyncCmapctl;
import org.systole.core.command.pacemaker.CorosyncQuorumtool;
import org.systole.core.command.pacemaker.CrmAttribute;
import org.systole.core.command.pacemaker.CrmDiff;
import org.systole.core.command.pacemaker.CrmError;
import org.systole.core.command.pacemaker.CrmFailcount;
import org.systole.core.command.pacemaker.CrmMaster;
import org.systole.core.command.pacemaker.CrmMon;
import org.systole.core.command.pacemaker.CrmNode;
import org.systole.core.command.pacemaker.CrmReport;
import org.systole.core.command.pacemaker.CrmResource;
import org.systole.core.command.pacemaker.CrmRule;
import org.systole.core.command.pacemaker.CrmSimulate;
import org.systole.core.command.pacemaker.CrmStandby;
import org.systole.core.command.pacemaker.CrmTicket;
import org.systole.core.command.pacemaker.CrmVerify;
import org.systole.core.command.pacemaker.Crmadmin;
import org.systole.core.command.pacemaker.Iso8601;
import org.systole.core.command.pacemaker.StonithAdmin;
import org.systole.core.command.procedure.CompletionWait;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Printout;
import org.systole.core.command.session.Product;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.RepeatableTerminal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Subcommand;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;
import org.systole.core.request.NotAllowed;
import org.systole.support.SecretRule;

/** Runs a command line: the first word is the program. Thread-safe. */
public final class Commands {
    /** Pacemaker's programs ignore operands, and some agents pass them. */
    private static final List<String> WITHOUT_OPERANDS =
            List.of("attrd_updater", "crm_failcount", "crm_master", "crm_mon", "crm_node", "crm_ticket");

    private final Map<String, Command> programs = new TreeMap<>();
    private final Session.Surroundings surroundings;
    private final Bugs bugs;

    /** Takes note of a command that ended in a way nobody thought of. */
    public interface Bugs {
        void report(String program, RuntimeException bug);
    }

    public Commands(Session.Surroundings surroundings, Bugs bugs) {
        this.surroundings = surroundings;
        this.bugs = bugs;
        all().forEach(c -> programs.put(c.name(), c));
    }

    /** The file that the command line names in place of the cluster. */
    public static Optional<String> cibFile(List<String> line) {
        for (Command command : List.of(new CrmMon(), new CrmResource(), new CrmTicket())) {
            if (command.name().equals(line.get(0))) {
                try {
                    return command.syntax()
                            .withOutput()
                            .parse(line.subList(1, line.size()))
                            .value("xml-file");
                } catch (UsageError e) {
                    return Optional.empty(); // the command reports it
                }
            }
        }
        return Optional.empty();
    }

    /** The public subcommands of {@code systole}, in the order of its help. */
    public static Map<String, List<Subcommand>> subcommandsByTopic() {
        Map<String, List<Subcommand>> topics = new LinkedHashMap<>();
        for (SubcommandTable.Entry entry : Subcommands.ALL.below(List.of())) {
            topics.computeIfAbsent(entry.topic(), topic -> new ArrayList<>()).add(entry.declaration());
        }
        return topics;
    }

    /** Every program there is. */
    public static List<Command> all() {
        return List.of(
                new AttrdUpdater(),
                new Cibadmin(),
                new Cibsecret(),
                new CorosyncCfgtool(),
                new CorosyncCmapctl(),
                new CorosyncQuorumtool(),
                new CrmAttribute(),
                new CrmDiff(),
                new CrmError(),
                new CrmFailcount(),
                new CrmMaster(),
                new CrmMon(),
                new CrmNode(),
                new CrmReport(),
                new CrmResource(),
                new CrmRule(),
                new CrmSimulate(),
                new CrmStandby(),
                new CrmTicket(),
                new CrmVerify(),
                new Crmadmin(),
                new Iso8601(),
                new StonithAdmin(),
                new Systole());
    }

    /**
     * Runs it to the end; the caller's files and screen are the terminal's.
     *
     * @param line the program, then its words
     */
    public ExitCode run(List<String> line, Terminal terminal) {
        if (line.isEmpty() || line.get(0).isEmpty()) {
            terminal.err("no command given; available commands: " + String.join(", ", programs.keySet()) + "\n");
            return ExitCode.USAGE;
        }
        Command command = programs.get(line.get(0));
        if (command == null) {
            terminal.err("There is no command '" + line.get(0) + "'."
                    + DidYouMean.hint(line.get(0), List.copyOf(programs.keySet())) + "\n");
            return ExitCode.USAGE;
        }
        return run(command, line, terminal);
    }

    private ExitCode run(Command command, List<String> line, Terminal terminal) {
        try {
            Syntax syntax = command.syntax().withOutput();
            Parsed words = syntax.parse(line.subList(1, line.size()));
            Terminal caller = words.has("expect") ? new RepeatableTerminal(terminal) : terminal;
            if (command.syntax().knows("output-as") || !Printout.wanted(words)) {
                return run(command, syntax, new Session(surroundings, caller, line, words));
            }
            Printout printout = Printout.of(caller, words);
            ExitCode code = run(command, syntax, new Session(surroundings, printout, line, words));
            printout.end(line, code);
            return code;
        } catch (UsageError e) {
            terminal.err(line.get(0) + ": " + e.getMessage() + "\n");
            return ExitCode.USAGE;
        } catch (Refusal e) {
            terminal.err(line.get(0) + ": " + e.getMessage() + "\n");
            return e.code();
        }
    }

    private ExitCode run(Command command, Syntax syntax, Session session) {
        String program = session.program();
        try {
            if (session.words().has("help") || session.words().has("help-all")) {
                session.print(command.subcommandHelp(session).orElseGet(syntax::help));
                return ExitCode.OK;
            }
            if (session.words().has("version")) {
                session.answer(program + " " + Product.NAME_AND_VERSION, Product.element());
                return ExitCode.OK;
            }
            if (session.words().has("xml-file")
                    && syntax.options().contains(Common.XML_FILE)
                    && !session.terminal().way().equals("file")) {
                throw new UsageError("--xml-file works only from a shell, as an argument of its own");
            }
            if (!session.words().operands().isEmpty() && WITHOUT_OPERANDS.contains(program)) {
                session.warn("Warning: " + program + " takes only options; the other arguments are ignored.");
            }
            return session.words().has("wait") ? new CompletionWait(session).run(command) : command.run(session);
        } catch (UsageError e) {
            session.warn(program + ": " + e.getMessage());
            return ExitCode.USAGE;
        } catch (Refusal e) {
            session.warn(program + ": " + e.getMessage());
            if (!e.invalid().isEmpty()) {
                session.data(
                        "invalid",
                        e.invalid(),
                        "object parameter message",
                        value -> List.of(value.object(), value.parameter(), SecretRule.masked(value.message())));
            }
            return e.code();
        } catch (NotAllowed e) {
            session.warn(program + ": " + e.getMessage());
            return ExitCode.NOT_ALLOWED;
        } catch (UncheckedIOException e) {
            // The caller went away in the middle; whoever holds the connection knows what to do.
            throw e;
        } catch (RuntimeException e) {
            // A bug must not take the server thread with it, and the operator gets a sentence, not a stack.
            bugs.report(program, e);
            session.warn(program + ": internal error (a bug in Systole): " + e);
            return ExitCode.SOFTWARE;
        }
    }
}
