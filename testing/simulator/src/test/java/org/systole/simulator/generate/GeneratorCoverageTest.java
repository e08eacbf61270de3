package org.systole.simulator.generate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.Command;
import org.systole.core.command.words.Subcommand;
import org.systole.core.request.Verb;
import org.systole.simulator.check.CommandKinds;
import org.systole.simulator.cluster.Setup;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.cluster.SimulatedCluster;
import org.systole.simulator.story.CommandLine;
import org.systole.simulator.story.Faults;
import org.systole.simulator.story.Step;
import org.systole.simulator.story.Timing;

/** Whatever can change a cluster is generated, or is listed here with a reason. */
class GeneratorCoverageTest {
    /** By a pattern for the names of subcommands, programs and requests. */
    private static final Map<String, String> NOT_GENERATED = Map.of(
            "systole plugin .*|ChangePlugin", "the launcher and its bundles are not simulated",
            "systole file apply|StoreFile", "the simulated machines have no files of services",
            "systole log level", "no decision depends on it",
            "systole stonith (remove-op|enable|disable|manage|unmanage)",
                    "it is the code of the same subcommand of resource",
            "systole invite", "it opens a port; the step 'join' sends the request that follows",
            "systole (give-up|set-aside .*)", "it rewrites the files of the Raft log, which is modelled",
            "UpdateLogin", "only a login sends it, and no decision of the cluster reads it");

    private static final String CONFIGURATION = """
systole stonith create power simulated pcmk_host_check=none
systole stonith create spare simulated unit=power
systole resource create r0 ocf:sim:Service password=- --group g0 <<< right-1
systole batch <<< resource create r1 ocf:sim:Service --group g0 ;; resource create r2 ocf:sim:Service clone
systole resource create r3 ocf:sim:Service --disabled meta is-managed=false
systole constraint location r3 prefers node1
systole constraint ticket site r3
systole resource ban g0 node1
systole config export > cluster.yaml
systole user add ana viewer <<< right-password
""";

    /** Only in the second cluster. */
    private static final String MORE = """
systole alert create mail /usr/local/bin/mail recipient day
systole secret unstash r0 password
systole standby node2
systole maintenance on node2
crm_attribute -N node2 -n systole-reboot -v failed
""";

    private static final int DRAWS = 400;
    /** No further examples are run of a command that has sent a request, or has been run this often. */
    private static final int RUNS_PER_COMMAND = 3;

    private static final Map<String, Integer> runs = new TreeMap<>();
    private static final Set<String> generated = new TreeSet<>();

    @BeforeAll
    static void drawEveryKind() {
        for (boolean troubled : List.of(false, true)) {
            SimulatedCluster cluster = prepare(troubled);
            // Time stands still, so a command sends its request, but neither waits nor changes anything.
            cluster.halt();
            Moment moment = new Moment(cluster, new Dice(1), List.of());
            runs.clear();
            for (int draw = 0; draw < DRAWS; draw++) {
                StoryGenerator.everyKind()
                        .forEach(kind -> kind.draw()
                                .apply(moment)
                                .ifPresent(text -> take(cluster, new Step(Timing.IDLE, text))));
            }

            for (Verb verb : cluster.requests) {
                generated.add(verb.getClass().getSimpleName());
            }
        }
        // The configuration with which a story begins.
        for (int seed = 0; seed < 40; seed++) {
            new StoryGenerator(seed)
                    .configuration()
                    .forEach(line -> generated.add(name(List.of(("systole " + line).split(" ", -1)))));
        }
    }

    private static SimulatedCluster prepare(boolean troubled) {
        Setup setup = new Setup(1, new TreeMap<>(Map.of("spares", "2")));
        SimulatedCluster cluster = new SimulatedCluster(setup, violation -> {}, Optional.empty());
        setup.founders().forEach(cluster::boot);
        cluster.advance(10_000);
        (CONFIGURATION + "systole worker add node10 --new\n" + (troubled ? MORE : ""))
                .lines()
                .forEach(line -> {
                    Shell.Result result = CommandLine.parse("root@node1$ " + line)
                            .orElseThrow()
                            .run(cluster);
                    assertThat(result.code()).as(line + ": " + result.errors()).isIn(ExitCode.OK, ExitCode.TIMEOUT);
                });
        if (troubled) {
            Faults.inject(cluster, List.of("copy", "node10", "other"));
            Faults.inject(cluster, List.of("power-cut", "node3"));
        }
        cluster.advance(20_000);
        cluster.requests.clear();
        return cluster;
    }

    private static void take(SimulatedCluster cluster, Step step) {
        if (step.startsWith("join")) {
            Faults.inject(cluster, step.words());
        }
        step.command().ifPresent(command -> {
            String name = name(command.arguments());
            generated.add(name);
            // With this option, the command sends another request.
            String variant = command.arguments().contains("--no-cib") ? name + " --no-cib" : name;
            String example = command.user().equals("root") ? variant : "restricted";
            int requests = cluster.requests.size();
            if (!step.text().matches(".*--(dry-run|safe|wait).*")
                    && runs.merge(example, 1, Integer::sum)
                            <= (command.user().equals("root") ? RUNS_PER_COMMAND : DRAWS)) {
                command.run(cluster);
                runs.merge(example, cluster.requests.size() > requests ? DRAWS : 0, Integer::sum);
            }
        });
    }

    private static String name(List<String> arguments) {
        return CommandKinds.subcommand(arguments)
                .map(GeneratorCoverageTest::name)
                .orElse(arguments.get(0));
    }

    private static String name(Subcommand subcommand) {
        return "systole " + String.join(" ", subcommand.path());
    }

    private static List<String> everything() {
        Stream<String> subcommands = Commands.subcommandsByTopic().values().stream()
                .flatMap(List::stream)
                .filter(subcommand -> subcommand.changes() && subcommand.access() != Subcommand.Access.LOCAL)
                .map(GeneratorCoverageTest::name);
        // Every program that changes the cluster has a dry run, but for the one that agents use.
        Stream<String> programs = Commands.all().stream()
                .filter(program ->
                        program.syntax().knows("dry-run") || program.name().equals("attrd_updater"))
                .map(Command::name)
                .filter(name -> !name.equals("systole"));
        Stream<String> requests = Stream.of(Verb.class.getPermittedSubclasses()).map(Class::getSimpleName);
        return Stream.of(subcommands, programs, requests)
                .flatMap(names -> names)
                .toList();
    }

    @Test
    void everyChangeIsGenerated() {
        assertThat(everything().stream()
                        .filter(name -> !generated.contains(name)
                                && NOT_GENERATED.keySet().stream().noneMatch(name::matches)))
                .as("add an EventKind that sends these, or list them in NOT_GENERATED with a reason")
                .isEmpty();
    }

    @Test
    void everyExceptionIsNeeded() {
        assertThat(NOT_GENERATED.keySet())
                .allMatch(pattern ->
                        everything().stream().anyMatch(name -> name.matches(pattern) && !generated.contains(name)));
    }
}
