package org.systole.management.bean;

import java.util.ArrayList;
import java.util.List;
import org.systole.core.console.ClusterView;
import org.systole.core.console.Console;
import org.systole.core.console.Instruments;
import org.systole.core.console.PluginView;

/** {@code type=Plugins}. */
final class PluginsBean implements PluginsMXBean {
    private static final List<String> INSTALL = List.of("systole", "plugin", "install", "--base64", "-");

    private final Instruments instruments;
    private final Console console;

    PluginsBean(Instruments instruments, Console console) {
        this.instruments = instruments;
        this.console = console;
    }

    @Override
    public List<File> getFiles() {
        return instruments.plugins().plugins().stream()
                .flatMap(plugin -> plugin.copies().stream()
                        .map(copy -> new File(
                                plugin.name(),
                                copy.node(),
                                copy.version(),
                                copy.sha256(),
                                copy.origin(),
                                copy.state(),
                                copy.services(),
                                plugin.dependents().all(),
                                copy.problem())))
                .toList();
    }

    @Override
    public List<String> getProblems() {
        return instruments.plugins().problems();
    }

    @Override
    public int getProblemCount() {
        return getProblems().size();
    }

    @Override
    public boolean isRolloutInProgress() {
        return instruments.plugins().rolloutInProgress().isPresent();
    }

    @Override
    public String getLastRollout() {
        List<PluginView.Rollout> rollouts = instruments.plugins().rollouts();
        return rollouts.isEmpty() ? "" : rollouts.get(rollouts.size() - 1).message();
    }

    @Override
    public String inspect(String name) {
        return new Operator(console).run(command("inspect", name));
    }

    @Override
    public String inspectOn(String name, String node, String format) {
        List<String> words = new ArrayList<>(command("inspect", name));
        words.addAll(List.of("--node=" + node, "--output-as=" + format));
        return new Operator(console).run(words);
    }

    @Override
    public String install(String jar) {
        return withJar(jar).run(INSTALL);
    }

    private Operator withJar(String jar) {
        if (jar == null || jar.isBlank()) {
            throw new IllegalArgumentException("The jar is empty; pass its content in Base64.");
        }
        return new Operator(new WithInput(console, jar));
    }

    @Override
    public String remove(String name, boolean evenIfUsed) {
        List<String> words = new ArrayList<>(command("remove", name));
        if (evenIfUsed) {
            words.add("--yes");
        }
        return new Operator(console).run(words);
    }

    @Override
    public String rollback(String name) {
        return new Operator(console).run(command("rollback", name));
    }

    @Override
    public String dryRun(String verb, String argument) {
        return Verbs.known(verb, "install", "remove", "rollback").equals("install")
                ? withJar(argument).dryRun(INSTALL)
                : new Operator(console).dryRun(command(verb, argument));
    }

    private static List<String> command(String subcommand, String name) {
        if (name == null || name.isBlank() || name.startsWith("-")) {
            throw new IllegalArgumentException("'" + name + "' is not the symbolic name of a plug-in.");
        }
        return List.of("systole", "plugin", subcommand, name);
    }

    /** Gives each command a standard input, which unlike its arguments is not written to the audit log. */
    private record WithInput(Console console, String input) implements Console {
        @Override
        public ClusterView view() {
            return console.view();
        }

        @Override
        public Reply run(Call call) {
            return console.run(new Call(call.words(), call.user(), call.way(), call.from(), input));
        }
    }
}
