package org.systole.cli.migrate;

import static org.systole.support.CommandLines.quote;

import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Primitive;

/**
 * Runs the monitor of the built-in agent for each active address, on its node. Unlike the script, that agent does not
 * start an address for which another host answers, and its monitor reports such a host.
 *
 * @param systole the command {@code systole}, as a shell on any node finds it
 */
record AddressCheck(NodeShell shell, String systole, Consumer<String> changes, Consumer<String> notes) {
    void run(Configuration configuration, CrmMonStatus status) {
        status.activeNodes()
                .forEach((id, node) -> configuration
                        .primitive(new ResourceId(id))
                        .filter(resource -> resource.agent().matches("ocf:heartbeat:IPaddr2?"))
                        .ifPresent(resource -> check(resource, node)));
    }

    private void check(Primitive resource, String node) {
        Map<String, String> parameters = resource.parameters();
        String input = Stream.of("ip", "nic", "nodad", "network_namespace")
                .filter(parameters::containsKey)
                .map(name -> name + "=" + parameters.get(name) + "\n")
                .collect(Collectors.joining());
        try {
            NodeShell.Output output =
                    shell.run(node, systole + " agent " + quote(resource.agent()) + " monitor --params-from -", input);
            if (output.exit() == Status.DEGRADED.code()) {
                changes.accept(resource.id() + " would not start after a failure, because another host answers for "
                        + parameters.get("ip") + " on the link of " + node
                        + "; if the network itself answers, set nodad=true, or else find that host");
            } else if (output.exit() != 0) {
                notChecked(resource, "its monitor on " + node + " ended with exit code " + output.exit());
            }
        } catch (MigrationException e) {
            notChecked(resource, e.getMessage());
        }
    }

    private void notChecked(Primitive resource, String reason) {
        notes.accept("it was not tested whether " + resource.id() + " needs nodad=true: " + reason);
    }
}
