package org.systole.cli.migrate;

import static org.systole.support.CommandLines.quote;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.cib.Xml;

/** The operations that Pacemaker and Systole have in common. Each can be repeated. */
abstract class ClusterStack {
    final Installation installation;
    final NodeShell shell;

    ClusterStack(Installation installation) {
        this.installation = installation;
        this.shell = installation.shell();
    }

    abstract String name();

    /** The shell text that calls one of this manager's commands. */
    abstract String tool(String name);

    /** The arguments of pgrep for every process that can operate a resource. */
    abstract String processes();

    /** Does whatever is possible while the other manager still runs. */
    abstract void prepare();

    /** Replaces the stored state on all nodes with a configuration. Neither manager may be running. */
    abstract void install(Element cib);

    abstract void start();

    abstract void enableAtBoot(String node);

    String unit() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean isRunning(String node) {
        return !shell.require(node, "pgrep --ns $$ --nslist pid " + processes() + " || [ $? = 1 ]")
                .isBlank();
    }

    boolean isEnabledAtBoot(String node) {
        return shell.run(node, "systemctl --quiet is-enabled " + unit(), "").exit() == 0;
    }

    /** Stops it on all nodes at about the same time, and waits until its processes have ended. */
    void stop() {
        installation.onAllNodes("systemctl --quiet disable " + unit());
        installation.onAllNodes("systemctl --no-block stop " + unit());
        shell.await(() -> installation.nodes().stream()
                .filter(this::isRunning)
                .findFirst()
                .map(node -> name() + " is still running on " + node));
    }

    Optional<Element> cibOf(String node) {
        return query(node, tool("cibadmin") + " --query");
    }

    Element cib() {
        return CibEdits.parse("the CIB", shell.require(shell.self(), tool("cibadmin") + " --query"));
    }

    CrmMonStatus status() {
        return new CrmMonStatus(query(shell.self(), tool("crm_mon") + " -1 --inactive --output-as=xml")
                .orElse(Element.of("none")));
    }

    private Optional<Element> query(String node, String script) {
        NodeShell.Output output = shell.run(node, script, "");
        // While Pacemaker starts, its crm_mon reports errors with exit code 0.
        return output.exit() == 0 && !output.out().contains("<errors>")
                ? Optional.of(CibEdits.parse("the output of " + name(), output.out()))
                : Optional.empty();
    }

    Optional<String> incomplete() {
        return status().incomplete(installation.nodes()).map(reason -> name() + " " + reason);
    }

    void awaitIdle() {
        shell.require(shell.self(), tool("crm_resource") + " --wait");
    }

    void setMaintenance(boolean enabled) {
        shell.require(
                shell.self(), tool("crm_attribute") + " --type crm_config --name maintenance-mode --update " + enabled);
    }

    /** Sets the attributes that no agent has set again since. */
    void restore(List<CibEdits.Attribute> attributes) {
        List<CibEdits.Attribute> current = CibEdits.transientAttributes(cib());
        // On standard input, because the script can exceed the length of an argument.
        String script = attributes.stream()
                .filter(attribute -> attribute.isMissingFrom(current))
                .map(attribute -> tool("crm_attribute") + " --lifetime reboot --node=" + quote(attribute.node())
                        + " --name=" + quote(attribute.name()) + " --update=" + quote(attribute.value()) + "\n")
                .collect(Collectors.joining());
        shell.require(shell.self(), "sh -e", script);
        shell.await(() -> {
            List<CibEdits.Attribute> written = CibEdits.transientAttributes(cib());
            return attributes.stream()
                    .filter(attribute -> attribute.isMissingFrom(written))
                    .findFirst()
                    .map(attribute -> name() + " lacks the attribute " + attribute.name() + " of " + attribute.node());
        });
    }

    /** What this manager would do to the services if maintenance mode ended in the given state. */
    List<String> plan(Element cib) {
        String input = Xml.print(CibEdits.withOption(cib, CibEdits.MAINTENANCE, "false"));
        return CibEdits.serviceActions(
                cib, shell.require(shell.self(), tool("crm_simulate") + " --run --xml-pipe", input));
    }
}
