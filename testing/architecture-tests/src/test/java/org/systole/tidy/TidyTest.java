package org.systole.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class TidyTest {
    private static final int WIDTH = 120;
    private static final String TEXT_BLOCK = "\"".repeat(3);

    private static List<Source> sources;

    @BeforeAll
    static void parse() throws IOException {
        sources = Source.all();
        assertThat(sources).as("Java files found below " + Source.root()).hasSizeGreaterThan(100);
    }

    private static Stream<Source> main() {
        return sources.stream().filter(Source::isMain);
    }

    private static void holds(Stream<String> complaints) {
        assertThat(complaints.toList()).isEmpty();
    }

    /** Lines that match, with comments and strings in them. */
    private static Stream<String> lines(Stream<Source> where, Pattern banned, String remedy) {
        return where.flatMap(source -> {
            List<String> found = new ArrayList<>();
            for (int i = 0; i < source.lines().size(); i++) {
                if (banned.matcher(source.lines().get(i)).find()) {
                    found.add(source.at(i + 1, remedy));
                }
            }
            return found.stream();
        });
    }

    private static Stream<String> imports(Stream<Source> where, String banned, String remedy) {
        return where.flatMap(source -> source.unit().getImports().stream()
                .filter(tree -> tree.getQualifiedIdentifier().toString().matches(banned))
                .map(tree -> source.at(source.line(tree), tree.getQualifiedIdentifier() + ": " + remedy)));
    }

    private static Predicate<Source> outside(String... prefixes) {
        return source -> !source.in(prefixes);
    }

    @Test
    void methodsAndParameterListsStaySmall() {
        holds(sources.stream().flatMap(source -> Shapes.of(source).sizes().stream()));
    }

    @Test
    void linesFitThePage() {
        holds(sources.stream().flatMap(source -> wide(source).stream()));
    }

    /** Text blocks and the strings of a line are not counted: data and sentences may be wider than code. */
    private static List<String> wide(Source source) {
        List<String> found = new ArrayList<>();
        boolean textBlock = false;
        for (int i = 0; i < source.lines().size(); i++) {
            String line = source.lines().get(i);
            boolean edge = line.contains(TEXT_BLOCK);
            textBlock ^= edge;
            if (!textBlock && !edge && line.replaceAll("\"(\\\\.|[^\"])*\"", "").length() > WIDTH) {
                found.add(source.at(i + 1, "wider than " + WIDTH + "; wrap it"));
            }
        }
        return found;
    }

    @Test
    void namesSayTheJob() {
        holds(sources.stream().flatMap(source -> Shapes.of(source).names().stream()));
    }

    @Test
    void packagesAreNamedAfterWhatTheyHold() {
        holds(sources.stream()
                .filter(source ->
                        source.packageName().matches(".*\\.(impl|internal|util|utils|common|manager|helper)(\\..*)?"))
                .map(source -> source.at(1, source.packageName() + " says nothing; name the package after its job")));
    }

    @Test
    void noCatchIsEmpty() {
        holds(sources.stream().flatMap(source -> Shapes.of(source).catches().stream()));
    }

    @Test
    void whatOnlyDecidesIsPure() {
        holds(main().filter(source -> source.in(Purity.PURE)).flatMap(source -> Purity.of(source).stream()));
    }

    @Test
    void everyPackageOfTheProductIntroducesItself() throws IOException {
        List<String> missing = new ArrayList<>();
        for (String directory : new TreeSet<>(
                main().map(s -> s.path().replaceFirst("/[^/]*$", "")).toList())) {
            Path info = Source.root().resolve(directory).resolve("package-info.java");
            if (!Files.exists(info) || !Files.readString(info).contains("Start reading ")) {
                missing.add(directory
                        + "/package-info.java:1 three sentences: what is here, what it may use, start reading at");
            }
        }
        holds(missing.stream());
    }

    @Test
    void eachLibraryLivesInItsPlace() {
        String core = "bundles/ha-cluster/src/main/java/org/systole/core/";
        String external = "bundles/stonith-external/src/main/java/org/systole/stonith/external/";
        holds(Stream.of(
                        imports(
                                main().filter(outside(
                                        core + "transport/", core + "membership/", core + "replication/")),
                                "org\\.jgroups\\..*",
                                "JGroups is for transport, membership and replication"),
                        imports(
                                main().filter(outside(
                                        "bundles/ha-management/", "bundles/web-console/", "bundles/metrics/")),
                                "javax\\.management\\..*|com\\.sun\\.net\\.httpserver.*|org\\.jolokia\\..*",
                                "management and HTTP are for ha-management, web-console and metrics"),
                        imports(
                                // A driver for each program that is installed cannot be a component of its own.
                                main().filter(outside(
                                        "launcher/", "bundles/ha-management/", external + "Registration")),
                                "org\\.osgi\\.framework\\..*",
                                "take services by constructor; only the launcher knows the framework"),
                        imports(
                                main().filter(outside(
                                        "bundles/stonith-",
                                        "bundles/pdu-support/",
                                        "testing/pdu-simulator/",
                                        "bundles/notify-snmp/")),
                                "org\\.snmp4j\\..*|net\\.schmizz\\..*",
                                "SNMP and SSH are for the fencing drivers, and SNMP for its notifier"))
                .flatMap(complaints -> complaints));
    }

    @Test
    void plugInsStandOnThePlugInApiAlone() {
        holds(imports(
                main().filter(s -> s.in("bundles/agent-", "bundles/stonith-", "bundles/notify-", "bundles/login-")),
                "org\\.systole\\.(core|cib|policy|boot|launcher)\\..*",
                "a plug-in sees org.systole.api only"));
    }

    @Test
    void bothCommandLanguagesCallTypedOperations() {
        String commands = "bundles/ha-commands/src/main/java/org/systole/core/command/";
        holds(lines(
                main().filter(s -> s.in(commands + "operation/")),
                Pattern.compile("\\.words\\(\\)|\\bParsed\\b"),
                "read the argument in the command, and pass its value to the operation"));
        holds(imports(
                main().filter(outside(commands + "pacemaker/", commands + "program/Commands.java")),
                "org\\.systole\\.core\\.command\\.pacemaker\\..*",
                "call the operation instead of one of Pacemaker's commands"));
    }

    @Test
    void librariesDoNotPrint() {
        holds(lines(
                main().filter(s -> s.in("bundles/")).filter(outside("bundles/ha-cli/")),
                Pattern.compile("System\\.(out|err)\\.print|printStackTrace\\(\\)"),
                "log it, or return it"));
    }

    /** On two cores the default executor has one thread, which a task that blocks takes from all others. */
    @Test
    void asynchronousTasksNameTheirExecutor() {
        List<String> found = new ArrayList<>();
        main().forEach(source -> new TreeScanner<Void, Void>() {
            @Override
            public Void visitMethodInvocation(MethodInvocationTree call, Void nothing) {
                if (call.getArguments().size() == 1
                        && call.getMethodSelect() instanceof MemberSelectTree method
                        && method.getIdentifier().toString().matches("(supply|run|handle|then.*|when.*)Async")) {
                    found.add(source.at(source.line(call), "pass an executor, such as DaemonThreads.perTask"));
                }
                return super.visitMethodInvocation(call, nothing);
            }
        }.scan(source.unit(), null));
        holds(found.stream());
    }

    @Test
    void testsDoNotSleep() {
        holds(lines(
                sources.stream()
                        .filter(s -> !s.isMain() || s.in("testing/testkit/", "testing/simulator/"))
                        .filter(outside("testing/architecture-tests/")),
                Pattern.compile("Thread\\.sleep|(SECONDS|MILLISECONDS)\\.sleep\\("),
                "await a condition with a limit, or move a clock of your own"));
    }

    @Test
    void noTestIsSwitchedOff() {
        holds(lines(
                sources.stream().filter(outside("testing/architecture-tests/")),
                Pattern.compile("@Disabled|@Ignore\\b|assumeTrue\\(false"),
                "mend the test or delete it"));
    }

    @Test
    void nothingIsLeftForLater() {
        holds(lines(
                sources.stream().filter(outside("testing/architecture-tests/")),
                Pattern.compile("\\b(TODO|FIXME|XXX)\\b|@author"),
                "do it, or open an issue and leave it out"));
    }

    @Test
    void onlyTheLogsStateMachineUsesTheRulesOfEarlierReleases() {
        holds(imports(
                main().filter(outside("bundles/ha-core/src/main/java/org/systole/core/node/LogMachine.java")),
                "org\\.systole\\.core\\.replay\\..*",
                "these rules only replay stored entries; use Applier"));
    }

    @Test
    void packagesOfTheCoreDependOnEachOtherInOneDirectionOnly() {
        List<Source> core = main().filter(s -> s.packageName().startsWith("org.systole.core."))
                .toList();
        holds(Cycles.among(core, "org.systole.core.").stream());
    }
}
