package org.systole.core.command.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.command.ExitCode;
import org.systole.core.command.edit.ObjectType;
import org.systole.core.command.program.RemedyTexts.Text;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.syntax.PcsForms;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Subcommand;
import org.systole.core.command.words.UsageError;
import org.systole.core.console.Order;
import org.systole.core.model.ProblemCode;

/** Only {@code systole} is on the PATH, so every remedy, hint and how-to page uses it, in a form that it accepts. */
class RemedyCommandsTest {
    /** Where a command of Pacemaker may appear: the end of the file's name, the text, and the reason. */
    private static final String EXCEPTIONS = """
    /(Crm\\w+|Cibadmin|Cibsecret|StonithAdmin|AttrdUpdater|Corosync\\w+|Simulate(Batch|Options)|Masking).java; .*; describe themselves
    /cli/migrate/\\w+.java; .*; runs while Pacemaker manages the cluster
    /(Cluster|Node)MXBean.java; .*crm_mon.*; names the format of a result
    /cli/ArchiveTraining.java; .*; runs them to record their classes
    /cli/Main.java; .*crm_shadow --create.*; only for a user of crm_shadow
    .*; .*/opt/systole/bin/(crm_resource --force-|cibadmin -Q|crm_attribute).*; has its path; there is no equivalent, or none in that version
    /(FenceDeviceChecks.java|fencing.md); .*corosync-cmapctl.*; fence_scsi calls it
    /automation.md; cibadmin --(replace|erase)|crm_shadow --commit; compares them with apply
    /sites.md; crm_ticket; booth calls it
    /upgrade.md; cibadmin --replace|cibsecret|corosync-quorumtool; describes earlier versions
    """;

    private static final Pattern PACEMAKER_COMMAND =
            Pattern.compile(Stream.concat(Commands.all().stream().map(Command::name), Stream.of("crm_shadow"))
                    .filter(name -> !name.equals("systole"))
                    .collect(Collectors.joining("|", "\\b(", ")\\b(?!\\.\\w)")));

    private static final String START = "(?<![\\w/.:@=-])(?<!systemctl [a-z -]{1,20})(?<!-u )systole ";
    private static final Pattern IN_CODE = Pattern.compile(START + "((?:'[^']*'|\"[^\"]*\"|[^|;&<>)'\"])*)");
    private static final Pattern IN_SENTENCE =
            Pattern.compile(START + "(.*?)(?=[,.:;](?:\\s|VALUE|$)|['\"`()<\\n]|  |$)");
    private static final Pattern ARGUMENT = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\S)+");

    /** The client takes it out of every command line. */
    private static final String CLIENT_OPTION = " --base /\\S+";

    /** Regular expressions, and constants of the protocols. */
    private static final Pattern NOT_FOR_USERS = Pattern.compile(
            "\\(\\?[:s]|systole \\.\\*|\\tsystole node\\t|^systole (fingerprint|seal 1|worker 1|\\w+s' )");

    private static final List<Text> TEXTS = new ArrayList<>();

    @BeforeAll
    static void findTexts() throws IOException {
        for (List<Text> texts : List.of(RemedyTexts.ofSources(), RemedyTexts.ofConsole(), RemedyTexts.ofPages())) {
            assertThat(texts).anyMatch(text -> !commands(text).isEmpty());
            texts.stream()
                    .filter(text -> !NOT_FOR_USERS.matcher(text.content()).find())
                    .forEach(TEXTS::add);
        }
        for (ProblemCode code : ProblemCode.values()) {
            TEXTS.add(new Text(code.key(), code.of("node1", "").remedy(), false));
        }
        for (Order.Kind kind : Order.Kind.values()) {
            kind.verbs().forEach(verb -> TEXTS.add(new Text(verb, new Order(kind, "a", verb, "b").line(), true)));
        }
    }

    @Test
    void everyCommandIsAccepted() {
        assertThat(TEXTS.stream().mapToLong(text -> commands(text).size()).sum())
                .isGreaterThan(500);
        assertThat(TEXTS.stream()
                        .flatMap(RemedyCommandsTest::mistakes)
                        .distinct()
                        .collect(Collectors.joining()))
                .isEmpty();
    }

    @Test
    void noneNeedsACommandOfPacemaker() {
        assertThat(needingPacemaker().filter(text -> EXCEPTIONS.lines().noneMatch(line -> excuses(line, text))))
                .as("use a subcommand of systole, or add one")
                .isEmpty();
        assertThat(EXCEPTIONS.lines())
                .as("exceptions that are still needed")
                .allMatch(line -> needingPacemaker().anyMatch(text -> excuses(line, text)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Run: systole fense VALUE",
                "Run systole fence confrim VALUE, and wait.",
                "Run systole fence release --resaon TEXT first.",
                "Run 'systole status --prune'",
                "Run: systole standby NODE NODE",
                "Run: systole property set two-node",
                "Run: systole resource status"
            })
    void aMistakeIsFound(String remedy) {
        assertThat(mistakes(new Text("sample", remedy, false))).hasSize(1);
    }

    /** In Java, a string without a space is a name or an argument, and not a text for users. */
    private static Stream<Text> needingPacemaker() {
        return TEXTS.stream()
                .filter(text -> text.isCode() || text.content().contains(" "))
                .filter(text -> PACEMAKER_COMMAND.matcher(text.content()).find());
    }

    private static boolean excuses(String exception, Text text) {
        String[] parts = exception.split("; ", 3);
        return text.file().matches(".*" + parts[0]) && text.content().matches("(?s)" + parts[1]);
    }

    private static Stream<String> mistakes(Text text) {
        return commands(text).stream()
                .flatMap(arguments -> mistake(arguments).stream()
                        .map(why -> text.file() + ": systole " + String.join(" ", arguments) + ": " + why + "\n"));
    }

    private static List<List<String>> commands(Text text) {
        return (text.isCode() ? IN_CODE : IN_SENTENCE)
                .matcher(text.content().replace(" 2>", " >"))
                .results()
                .map(command -> ARGUMENT.matcher(command.group(1).replaceAll(CLIENT_OPTION, ""))
                        .results()
                        .map(MatchResult::group)
                        .map(argument -> argument.replaceAll("['\"\\[\\]]", ""))
                        .filter(argument -> !argument.equals("..."))
                        .toList())
                .map(arguments -> text.isCode() ? arguments : withoutRestOfSentence(arguments))
                .filter(arguments -> !arguments.isEmpty())
                .toList();
    }

    /** After the keywords of a complete subcommand, the sentence continues with the first lowercase word. */
    private static List<String> withoutRestOfSentence(List<String> arguments) {
        for (int end = 1; end < arguments.size(); end++) {
            List<String> next = Subcommands.ALL.next(arguments.subList(0, end));
            boolean isKeyword = next.contains(arguments.get(end))
                    || (!next.isEmpty()
                            && end + 1 < arguments.size()
                            && arguments.get(end + 1).matches("[A-Z]+"));
            boolean isOnlyOperand = end + 1 == arguments.size();
            if (arguments.get(end).matches("[a-z]+")
                    && !isKeyword
                    && !arguments.get(end - 1).startsWith("-")
                    && (next.isEmpty() || !isOnlyOperand)) {
                return arguments.subList(0, end);
            }
        }
        return arguments;
    }

    /** A text may name a subcommand, or a family of them, without its operands. */
    private static Optional<String> mistake(List<String> arguments) {
        try {
            if (arguments.get(0).startsWith("--help") || arguments.contains("--version")) {
                return Optional.empty();
            }
            Optional<Subcommand> local = Subcommands.ALL
                    .find(arguments.subList(0, 1))
                    .map(SubcommandTable.Entry::declaration)
                    .filter(declaration -> declaration.access() == Subcommand.Access.LOCAL);
            if (local.isPresent()) {
                parseLocal(local.get(), arguments.subList(1, arguments.size()));
                return Optional.empty();
            }
            return parseInNode(arguments);
        } catch (UsageError e) {
            return Optional.of(e.getMessage())
                    .filter(message ->
                            !message.matches("(?s).*(is missing|needs an arg|subcommand '(VALUE|SUBCOMMAND)).*"));
        }
    }

    /** The shell script parses the options of {@code clients}. */
    private static void parseLocal(Subcommand declaration, List<String> arguments) throws UsageError {
        if (!Subcommand.asksForHelp(arguments) && !declaration.name().matches("clients|agent")) {
            declaration.parse(arguments);
        }
    }

    private static Optional<String> parseInNode(List<String> arguments) throws UsageError {
        Parsed parsed = PcsForms.translate(new Systole().syntax().withOutput().parse(arguments));
        if (parsed.has("help")) {
            return Optional.empty();
        }
        List<String> operands = parsed.operands();
        Subcommand declaration = Subcommands.ALL.require(operands).declaration();
        declaration.refuseExtra(operands.subList(declaration.path().size(), operands.size()));
        Optional<String> stray = parsed.options().keySet().stream()
                .filter(option -> !declaration.accepts(option))
                .findFirst();
        if (stray.isPresent() || !ObjectType.NAMES.contains(operands.get(0))) {
            return stray.map(option -> "--" + option + " does not apply");
        }
        return parseObjectArguments(arguments);
    }

    /** The subcommands of objects parse their own operands, as far as the objects exist in the sample cluster. */
    private static Optional<String> parseObjectArguments(List<String> arguments) {
        FakeTerminal terminal = new FakeTerminal();
        String[] line = Stream.of(List.of("systole", "--dry-run"), arguments)
                .flatMap(List::stream)
                .toArray(String[]::new);
        ExitCode code = Typed.on(FakeCluster.of(FakeCluster.document("/commands/healthy.xml")), terminal, line);
        boolean hasPlaceholder = arguments.stream().anyMatch(argument -> argument.matches(".*[A-Z]{4}.*"));
        boolean isOnlyName =
                arguments.size() <= 2 || !Subcommands.ALL.below(arguments).isEmpty();
        return code == ExitCode.USAGE && !hasPlaceholder && !isOnlyName
                ? Optional.of(terminal.err())
                : Optional.empty();
    }
}
