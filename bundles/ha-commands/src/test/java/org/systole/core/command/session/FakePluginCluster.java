package org.systole.core.command.session;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.LazyStatus;
import org.systole.core.command.PluginJars;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.console.PluginView;
import org.systole.core.model.ProblemCode;
import org.systole.core.plugin.PluginJar;
import org.systole.core.plugin.PluginSet;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.status.StatusModel;

/** A cluster with the plug-in "demo", whose rollouts end at once. */
public final class FakePluginCluster implements ClusterAccess, PluginJars {
    public static final PluginJar NEW = new PluginJar("3.0.0", "3".repeat(64));
    public static final PluginJar OLD = new PluginJar("1.0.0", "1".repeat(64));

    public final List<Verb.ChangePlugin> requests = new ArrayList<>();
    public final List<String> stored = new ArrayList<>();
    public final List<String> audit = new ArrayList<>();
    public final List<PluginView.Rollout> rollouts = new ArrayList<>();
    public final List<PluginView.Plugin> others = new ArrayList<>();
    public final List<String> problems = new ArrayList<>(List.of("demo differs"));
    public SortedMap<Path, String> rejected = new TreeMap<>();
    public PluginView.Jar installed = new PluginView.Jar("2.0.0", "2".repeat(64));
    public boolean succeeds = true;
    public boolean available = true;

    private final Snapshot base =
            FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).snapshot();

    public Commands commands() {
        Audit log = entry -> audit.add(entry.user() + " " + entry.way() + " " + entry.outcome());
        return new Commands(
                new Session.Surroundings(this, log, PlanForecast.withScheduler(FakeCluster.CLOCK), FakeCluster.CLOCK),
                (program, bug) -> {
                    throw bug;
                });
    }

    private static PluginView.Copy copy(String node, String state, String problem) {
        return new PluginView.Copy(
                node, "2.0.0", "2".repeat(64), "cluster", state, "/demo.jar", List.of("agent ocf:x:Y"), problem);
    }

    @Override
    public Snapshot snapshot() {
        PluginView.Plugin demo = new PluginView.Plugin(
                "demo",
                Optional.of(installed),
                Optional.of(new PluginView.Jar(OLD.version(), OLD.sha256())),
                others.stream()
                        .filter(other -> other.changedWith().contains("demo"))
                        .map(PluginView.Plugin::name)
                        .toList(),
                false,
                List.of(
                        copy("node1", "active", ""),
                        copy("node2", "active", ""),
                        copy("node3", "unresolved", "needs x")),
                new PluginView.Dependents(List.of("web"), List.of("pager"), List.of()));
        PluginView view = new PluginView(
                available ? List.of("node1", "node2", "node3", "node4") : List.of(),
                Stream.concat(Stream.of(demo), others.stream()).toList(),
                rollouts,
                List.of("demo differs"));
        StatusModel.Input input = new StatusModel.Input(
                base.cib(),
                base.evaluationTime(),
                base.votes(),
                ProblemCode.PLUGIN.each("", problems),
                base.agents(),
                Optional.empty());
        return new Snapshot(
                base.self(),
                base.cib(),
                base.leadership(),
                true,
                base.present(),
                base.plan(),
                view,
                true,
                new LazyStatus(input, List.of()));
    }

    @Override
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        Verb.ChangePlugin request = (Verb.ChangePlugin) verb;
        requests.add(request);
        rollouts.add(
                new PluginView.Rollout(request.id(), "demo", false, succeeds, succeeds ? "succeeded" : "rolled back"));
        return CompletableFuture.completedFuture(new Answer.Done("started"));
    }

    @Override
    public Optional<PluginJars> pluginJars() {
        return Optional.of(this);
    }

    /** The first file is "demo", and the others have the names of their files. */
    @Override
    public Upload upload() {
        return new Upload() {
            private final SortedMap<String, Optional<PluginJar>> targets = new TreeMap<>();
            private final List<String> texts = new ArrayList<>();

            @Override
            public List<String> add(String fileName, InputStream content, OptionalLong size) throws IOException {
                texts.add(new String(content.readAllBytes(), StandardCharsets.ISO_8859_1));
                if (!texts.getLast().startsWith("PK")) {
                    throw new IOException(fileName + " is not a jar file");
                }
                targets.put(targets.isEmpty() ? "demo" : fileName, Optional.of(NEW));
                return List.of();
            }

            @Override
            public PluginSet set() {
                return new PluginSet(targets);
            }

            @Override
            public String dryRun(PluginSet set) {
                return "user";
            }

            @Override
            public void keep() {
                stored.addAll(texts);
            }

            @Override
            public void close() {
                texts.clear();
            }
        };
    }

    @Override
    public Stored distribute(List<PluginJar> jars) {
        return new Stored(List.of(new NodeId("node1")), List.of());
    }

    /** Node3 has no active bundle, and node4 is down. */
    @Override
    public Element describe(NodeId node, String name) throws IOException {
        if (node.value().equals("node4")) {
            throw new IOException("it is not a member");
        }
        if (node.value().equals("node3")) {
            return Element.of("inspection", "active", "false");
        }
        return Element.of("inspection", "active", "true")
                .and(Element.of("component", "name", "a.B", "state", "unsatisfied", "reason", "waits for x.Y"))
                .and(Element.of("setting", "component", "a.B", "name", "room", "value", "lobby", "source", "default"))
                .and(Element.of("call", "kind", "agent", "type", "ocf:x:Y", "operation", "start", "count", "12"))
                .and(Element.of("service", "interfaces", "x.Agent", "provides", "agent ocf:x:Y"))
                .and(Element.of("library", "file", "lib/x.jar"))
                .and(Element.of("import", "package", "org.slf4j", "version", "2.0", "provider", "system bundle"))
                .and(Element.of("import", "package", "sun.x", "version", "", "provider", ""));
    }

    @Override
    public void reportRejected(SortedMap<Path, String> files) {
        rejected = files;
    }
}
