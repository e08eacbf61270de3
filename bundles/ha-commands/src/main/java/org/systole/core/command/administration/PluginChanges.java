package org.systole.core.command.administration;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.systole.core.command.ExitCode;
import org.systole.core.command.PluginJars;
import org.systole.core.command.session.Confirmation;
import org.systole.core.command.session.Progress;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.words.UsageError;
import org.systole.core.console.PluginView;
import org.systole.core.model.Problem;
import org.systole.core.plugin.PluginFile;
import org.systole.core.plugin.PluginJar;
import org.systole.core.plugin.PluginSet;
import org.systole.core.request.Verb;

/** One run of {@code systole plugin install}, {@code remove} or {@code rollback}. Every outcome is audited. */
final class PluginChanges {
    private static final Duration ROLLOUT_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final int SHOWN_IGNORED = 10;

    private final Session session;
    private final boolean dryRun;
    private final String id = UUID.randomUUID().toString();

    PluginChanges(Session session) {
        this.session = session;
        this.dryRun = session.isDryRun();
    }

    ExitCode run(String subcommand, List<String> arguments) throws Refusal, UsageError {
        Duration timeout = session.patience(ROLLOUT_TIMEOUT);
        Verb.ChangePlugin request;
        try {
            request = prepare(checkPreconditions(), subcommand, arguments);
        } catch (Refusal e) {
            session.record("refused: " + e.getMessage());
            throw e;
        }
        // A preview's token must not hold after someone has installed another version.
        PluginView view = session.snapshot().plugins();
        session.effect()
                .announce(request.set().names().stream()
                        .flatMap(name -> view.plugin(name).flatMap(PluginView.Plugin::installed).stream())
                        .map(PluginView.Jar::sha256)
                        .toList());
        session.submit(request);
        if (dryRun) {
            return ExitCode.OK;
        }
        ExitCode result = awaitResult(request.set(), timeout);
        for (String name : request.set().names()) {
            if (!request.set().removed().contains(name)) {
                warnIfUnread(name);
            }
        }
        return result;
    }

    private Verb.ChangePlugin prepare(PluginView view, String subcommand, List<String> arguments) throws Refusal {
        try (PluginJars.Upload upload = jars().upload()) {
            PluginSet set = switch (subcommand) {
                case "install" -> install(upload, arguments);
                case "remove" -> remove(view, arguments);
                default -> rollback(view, PluginCommand.find(view, arguments.getFirst()));
            };
            checkDependents(view, set, upload);
            PluginJars.Stored stored = new PluginJars.Stored(List.of(), List.of());
            if (dryRun) {
                String affected = upload.dryRun(set);
                if (!affected.isEmpty()) {
                    session.println("These plug-ins would be tried again with the change: " + affected + ".");
                }
            } else if (!set.jars().isEmpty()) {
                upload.keep();
                stored = jars().distribute(set.jars());
            }
            stored.failures().forEach(failure -> session.warn("Warning: " + failure));
            return new Verb.ChangePlugin(id, set, stored.holders(), session.origin());
        } catch (IOException e) {
            throw new Refusal(ExitCode.DATA, "Nothing was changed: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Refusal(ExitCode.NOT_CONNECTED, "Nothing was changed: the node is stopping.");
        }
    }

    /** Repeats only this node's problem, because the reports of other nodes may be older than the rollout. */
    private void warnIfUnread(String name) throws Refusal {
        String unread = "no active plug-in reads the settings " + name.replaceFirst("--", "~") + ";";
        session.snapshot().problems().stream()
                .map(Problem::cause)
                .filter(cause -> cause.startsWith(unread))
                .findFirst()
                .ifPresent(cause -> session.warn("Warning: on this node, " + cause));
    }

    /** The coordinator checks these again, but no jar should be read or copied for a request that it will refuse. */
    private PluginView checkPreconditions() throws Refusal {
        if (!session.terminal().caller().administrator()) {
            throw new Refusal(
                    ExitCode.NOT_ALLOWED,
                    "permission denied: " + session.terminal().user() + " may not change plug-ins, which run as root"
                            + " on every node; this requires root, hacluster or the administrator role.");
        }
        PluginView view = PluginCommand.view(session);
        if (!session.snapshot().quorate()) {
            throw new Refusal(ExitCode.NO_QUORUM, "Nothing was changed: this node has no quorum.");
        }
        if (view.rolloutInProgress().isPresent()) {
            throw new Refusal(
                    ExitCode.OLD,
                    "Nothing was changed: " + view.rolloutInProgress().get().message() + "; retry when it has ended.");
        }
        return view;
    }

    private PluginSet install(PluginJars.Upload upload, List<String> files) throws Refusal, IOException {
        for (String file : files) {
            Terminal.Input input = open(file);
            try (InputStream content = input.content()) {
                List<String> ignored = session.words().has("base64")
                        ? upload.add(file, Base64.getMimeDecoder().wrap(content), OptionalLong.empty())
                        : upload.add(file, content, input.size());
                ignored.stream()
                        .limit(SHOWN_IGNORED)
                        .forEach(entry -> session.warn("Warning: " + entry + " is ignored: it is no jar or .cfg file"));
            }
        }
        // Another node gives the same settings another checksum.
        upload.set().jars().stream()
                .filter(jar -> jar.version().equals(PluginFile.SETTINGS_VERSION))
                .forEach(jar -> session.effect().substitute(jar.toString(), "settings"));
        return upload.set();
    }

    private Terminal.Input open(String file) throws Refusal {
        try {
            return session.terminal().open(file);
        } catch (IOException e) {
            throw new Refusal(ExitCode.NO_INPUT, e.getMessage());
        }
    }

    private static PluginSet remove(PluginView view, List<String> names) throws Refusal {
        SortedMap<String, Optional<PluginJar>> targets = new TreeMap<>();
        for (String name : names) {
            if (PluginCommand.find(view, name).installed().isEmpty()) {
                throw new Refusal(
                        ExitCode.NO_SUCH_OBJECT,
                        name + " is not installed cluster-wide. To remove a local plug-in, delete its file from"
                                + " deploy/ on each node. A plug-in that is shipped with Systole cannot be removed.");
            }
            targets.put(name, Optional.empty());
        }
        return new PluginSet(targets);
    }

    /** Says what uses the plug-ins that the set removes, apart from its own members. */
    private void checkDependents(PluginView view, PluginSet set, PluginJars.Upload upload)
            throws Refusal, IOException, InterruptedException {
        List<PluginView.Plugin> removed = new ArrayList<>();
        Set<String> dependents = new LinkedHashSet<>();
        for (String name : set.removed()) {
            removed.add(PluginCommand.find(view, name));
            dependents.addAll(removed.getLast().dependents().all());
        }
        if (removed.isEmpty()) {
            return;
        }
        set.names().forEach(member -> dependents.remove("plug-in " + member));
        if (dependents.isEmpty() && set.jars().isEmpty()) {
            // Manifests show neither who uses services or ServiceLoader providers, nor who reads settings.
            Stream.of(upload.dryRun(set).split(", "))
                    .filter(name -> !name.isEmpty())
                    .forEach(name -> dependents.add("plug-in " + name));
        }
        String names = String.join(", ", set.removed());
        session.println(
                dependents.isEmpty()
                        ? "Nothing depends on " + names + "."
                        : "These depend on " + names + ":\n  " + String.join("\n  ", dependents));
        removed.stream()
                .filter(plugin ->
                        plugin.copies().stream().anyMatch(copy -> copy.origin().equals(PluginFile.SHIPPED)))
                .forEach(plugin -> session.println(
                        "The version of " + plugin.name() + " that is shipped with Systole takes its place."));
        boolean onlySettings = removed.stream()
                .flatMap(plugin -> plugin.installed().stream())
                .allMatch(jar -> jar.version().equals(PluginFile.SETTINGS_VERSION));
        if (!dependents.isEmpty() && !onlySettings && Confirmation.OTHER.isLacking(session)) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed: " + names + (removed.size() == 1 ? " is" : " are") + " used by "
                            + String.join(", ", dependents) + ". Remove those first, or add --yes.");
        }
    }

    /** A plug-in that was new in its set is removed. */
    private static PluginSet rollback(PluginView view, PluginView.Plugin plugin) throws Refusal {
        if (plugin.previous().isEmpty() && plugin.changedWith().isEmpty()) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    plugin.name() + " has no previous cluster-wide version. " + insteadOfRollback(plugin));
        }
        SortedMap<String, Optional<PluginJar>> targets = new TreeMap<>();
        Stream.concat(Stream.of(plugin), plugin.changedWith().stream().flatMap(name -> view.plugin(name).stream()))
                .forEach(member -> targets.put(
                        member.name(), member.previous().map(jar -> new PluginJar(jar.version(), jar.sha256()))));
        return new PluginSet(targets);
    }

    private static String insteadOfRollback(PluginView.Plugin plugin) {
        if (plugin.installed().isPresent()) {
            return "To undo its first installation, run: systole plugin remove " + plugin.name();
        }
        List<String> files = plugin.copies().stream()
                .filter(copy -> !copy.origin().equals(PluginFile.SHIPPED))
                .map(copy -> copy.path() + " on " + copy.node())
                .distinct()
                .toList();
        return files.isEmpty()
                ? "It is shipped with Systole, and changes only with Systole's version."
                : "It was deployed as a file; replace that with the earlier version, or delete it: "
                        + String.join(", ", files);
    }

    private PluginJars jars() throws Refusal {
        return session.cluster()
                .pluginJars()
                .orElseThrow(() -> new Refusal(ExitCode.NOT_CONNECTED, "This requires a running node."));
    }

    private ExitCode awaitResult(PluginSet set, Duration timeout) throws Refusal {
        long start = session.nanoTime();
        Progress progress = new Progress(session);
        while (session.nanoTime() - start < timeout.toNanos()) {
            Optional<PluginView.Rollout> ended = session.snapshot().plugins().rollouts().stream()
                    .filter(rollout -> rollout.id().equals(id) && !rollout.inProgress())
                    .findAny();
            if (ended.isPresent()) {
                return report(set, ended.get());
            }
            session.snapshot().plugins().rolloutInProgress().ifPresent(rollout -> progress.show(rollout.message()));
            session.pause(POLL.toMillis());
        }
        String unknown = "this node has not seen the rollout end. It continues; check with systole plugin list";
        session.record("unknown: " + unknown);
        throw new Refusal(ExitCode.TIMEOUT, unknown);
    }

    private ExitCode report(PluginSet set, PluginView.Rollout rollout) throws Refusal {
        session.record((rollout.succeeded() ? "done: " : "failed: ") + rollout.message());
        session.answer(PluginListing.element(rollout));
        if (!rollout.succeeded()) {
            throw new Refusal(ExitCode.ERROR, rollout.message());
        }
        if (!session.isQuiet()) {
            session.println(rollout.message());
        }
        session.snapshot().plugins().plugins().stream()
                .filter(plugin -> set.names().contains(plugin.name()))
                .flatMap(plugin -> plugin.copies().stream())
                .filter(copy -> copy.isActive() && copy.origin().equals("local"))
                .forEach(copy -> session.warn("Warning: " + copy.node() + " still uses its local file " + copy.path()));
        session.snapshot().plugins().problems().stream()
                .filter(problem ->
                        set.names().stream().anyMatch(name -> problem.startsWith("plug-in " + name + " provides")))
                .forEach(problem -> session.warn("Warning: " + problem));
        return ExitCode.OK;
    }
}
