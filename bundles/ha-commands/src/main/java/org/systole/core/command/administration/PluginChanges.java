package org.systole.core.command.administration;

import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.systole.core.command.ExitCode;
import org.systole.core.command.PluginJars;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.console.PluginView;
import org.systole.core.model.Problem;
import org.systole.core.plugin.PluginFile;
import org.systole.core.plugin.PluginJar;
import org.systole.core.request.Verb;

/** One run of {@code systole plugin install}, {@code remove} or {@code rollback}. Every outcome is audited. */
final class PluginChanges {
    private static final Duration ROLLOUT_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Session session;
    private final boolean dryRun;
    private final String id = UUID.randomUUID().toString();

    PluginChanges(Session session) {
        this.session = session;
        this.dryRun = session.isDryRun();
    }

    ExitCode run(String subcommand, String argument) throws Refusal, UsageError {
        Duration timeout = session.patience(ROLLOUT_TIMEOUT);
        Verb.ChangePlugin request;
        try {
            PluginView view = checkPreconditions();
            request = switch (subcommand) {
                case "install" -> install(argument);
                case "remove" -> remove(PluginCommand.find(view, argument));
                default -> rollback(PluginCommand.find(view, argument));
            };
        } catch (Refusal e) {
            session.record("refused: " + e.getMessage());
            throw e;
        }
        // A preview's token must not hold after someone has installed another version.
        session.effect()
                .announce(
                        session
                                .snapshot()
                                .plugins()
                                .plugin(request.name())
                                .flatMap(PluginView.Plugin::installed)
                                .stream()
                                .map(PluginView.Jar::sha256)
                                .toList());
        session.submit(request);
        if (dryRun) {
            return ExitCode.OK;
        }
        ExitCode result = awaitResult(timeout);
        if (request.jar().isPresent()) {
            warnIfUnread(request.name());
        }
        return result;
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

    private Verb.ChangePlugin install(String file) throws Refusal {
        byte[] content = read(file);
        try {
            PluginJars.Inspected inspected =
                    jars().inspect(file.endsWith(".cfg") ? jars().packageSettings(file, content) : content, !dryRun);
            if (file.endsWith(".cfg")) { // its checksum has a new salt in each run
                session.effect().substitute(inspected.jar().toString(), "settings");
            }
            return distribute(inspected.name(), inspected.jar());
        } catch (IOException e) {
            throw new Refusal(ExitCode.DATA, "Nothing was changed: " + file + " " + e.getMessage());
        }
    }

    private byte[] read(String file) throws Refusal {
        try {
            byte[] content = session.terminal().read(file);
            return session.words().has("base64") ? Base64.getMimeDecoder().decode(content) : content;
        } catch (IOException e) {
            throw new Refusal(ExitCode.NO_INPUT, e.getMessage());
        } catch (IllegalArgumentException e) {
            throw new Refusal(ExitCode.DATA, "Nothing was changed: " + file + " is not Base64: " + e.getMessage());
        }
    }

    private Verb.ChangePlugin remove(PluginView.Plugin plugin) throws Refusal {
        if (plugin.installed().isEmpty()) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    plugin.name() + " is not installed cluster-wide. To remove a local plug-in, delete its file from"
                            + " deploy/ on each node. A plug-in that is shipped with Systole cannot be removed.");
        }
        List<String> dependents = plugin.dependents().all();
        session.println(
                dependents.isEmpty()
                        ? "Nothing depends on " + plugin.name() + "."
                        : "These depend on " + plugin.name() + ":\n  " + String.join("\n  ", dependents));
        if (plugin.copies().stream().anyMatch(copy -> copy.origin().equals(PluginFile.SHIPPED))) {
            session.println("The version that is shipped with Systole takes its place.");
        }
        if (!dependents.isEmpty() && !dryRun && !session.words().has("yes")) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed: " + plugin.name() + " is used by " + String.join(", ", dependents)
                            + ". Remove those first, or add --yes.");
        }
        return new Verb.ChangePlugin(id, plugin.name(), Optional.empty(), List.of(), session.origin());
    }

    private Verb.ChangePlugin rollback(PluginView.Plugin plugin) throws Refusal {
        PluginView.Jar previous = plugin.previous()
                .orElseThrow(() -> new Refusal(
                        ExitCode.NO_SUCH_OBJECT,
                        plugin.name() + " has no previous cluster-wide version. " + insteadOfRollback(plugin)));
        return distribute(plugin.name(), new PluginJar(previous.version(), previous.sha256()));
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

    private Verb.ChangePlugin distribute(String name, PluginJar jar) throws Refusal {
        try {
            PluginJars.Stored stored = dryRun ? new PluginJars.Stored(List.of(), List.of()) : jars().distribute(jar);
            stored.failures().forEach(failure -> session.warn("Warning: " + failure));
            return new Verb.ChangePlugin(id, name, Optional.of(jar), stored.holders(), session.origin());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Refusal(ExitCode.NOT_CONNECTED, "Nothing was changed: the node is stopping.");
        }
    }

    private PluginJars jars() throws Refusal {
        return session.cluster()
                .pluginJars()
                .orElseThrow(() -> new Refusal(ExitCode.NOT_CONNECTED, "This requires a running node."));
    }

    private ExitCode awaitResult(Duration timeout) throws Refusal {
        long start = session.nanoTime();
        while (session.nanoTime() - start < timeout.toNanos()) {
            Optional<PluginView.Rollout> ended = session.snapshot().plugins().rollouts().stream()
                    .filter(rollout -> rollout.id().equals(id) && !rollout.inProgress())
                    .findAny();
            if (ended.isPresent()) {
                return report(ended.get());
            }
            session.pause(POLL.toMillis());
        }
        String unknown = "this node has not seen the rollout end. It continues; check with systole plugin list";
        session.record("unknown: " + unknown);
        throw new Refusal(ExitCode.TIMEOUT, unknown);
    }

    private ExitCode report(PluginView.Rollout rollout) throws Refusal {
        session.record((rollout.succeeded() ? "done: " : "failed: ") + rollout.message());
        session.answer(PluginListing.element(rollout));
        if (!rollout.succeeded()) {
            throw new Refusal(ExitCode.ERROR, rollout.message());
        }
        if (!session.isQuiet()) {
            session.println(rollout.message());
        }
        session.snapshot().plugins().plugin(rollout.plugin()).stream()
                .flatMap(plugin -> plugin.copies().stream())
                .filter(copy -> copy.isActive() && copy.origin().equals("local"))
                .forEach(copy -> session.warn("Warning: " + copy.node() + " still uses its local file " + copy.path()));
        session.snapshot().plugins().problems().stream()
                .filter(problem -> problem.startsWith("plug-in " + rollout.plugin() + " provides"))
                .forEach(problem -> session.warn("Warning: " + problem));
        return ExitCode.OK;
    }
}
