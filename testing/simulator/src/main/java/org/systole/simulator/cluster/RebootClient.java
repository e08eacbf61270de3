package org.systole.simulator.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.command.ExitCode;
import org.systole.core.controller.event.Event;

/**
 * The client's part of {@code systole reboot}, which the script {@code bin/systole} has. It runs in the background,
 * as under {@code systemd-run}. Its command is {@code true}, {@code false}, or {@code restart} of Systole.
 */
final class RebootClient {
    private static final Set<ExitCode> REPEATED = Set.of(ExitCode.NOT_CONNECTED, ExitCode.TIMEOUT);

    private final SimulatedCluster cluster;
    private final Machine machine;
    private final String user;
    private final List<String> options;
    private final String id;
    private Optional<String> command;
    private String state = "waiting";
    private String shown = "";
    private long shownSince;
    private long end;

    /** @param arguments those after {@code systole reboot} */
    RebootClient(SimulatedCluster cluster, NodeId node, String user, List<String> arguments) {
        this.cluster = cluster;
        this.machine = cluster.machine(node);
        this.user = user;
        this.options =
                arguments.stream().takeWhile(argument -> !argument.equals("--")).toList();
        this.command = arguments.stream().skip(options.size() + 1L).findFirst();
        this.id = "100-" + cluster.agenda.now();
        this.shownSince = cluster.agenda.now();
    }

    /** Returns when the command has begun to wait, or is refused. */
    Shell.Result start() {
        if (!machine.clients.isEmpty()) {
            return new Shell.Result(ExitCode.EXISTS, "", "Another systole reboot is already running on this node.");
        }
        machine.clients.add(id);
        Shell.Result result = step("start");
        if (result.succeeded()) {
            end = cluster.agenda.now() + 1000 * Long.parseLong(result.output().split(" ", 2)[0]);
            later(1, this::poll);
        } else {
            exit();
        }
        return result;
    }

    private void later(long millis, Runnable task) {
        cluster.busyWithin(millis, millis, () -> {
            if (machine.clients.contains(id)) {
                task.run();
            }
        });
    }

    private Shell.Result step(String goal) {
        String unchanged = String.valueOf((cluster.agenda.now() - shownSince) / 1000);
        List<String> line = Stream.concat(
                        Stream.of("systole", "reboot-step", id, goal, state, unchanged), options.stream())
                .toList();
        return new Shell(cluster).run(machine.node, user, line, "");
    }

    private void poll() {
        Shell.Result result = step(command.isPresent() ? "command" : "reboot");
        if (!machine.clients.contains(id) || !(result.succeeded() || REPEATED.contains(result.code()))) {
            exit();
            return;
        }
        String[] response = result.succeeded()
                ? result.output().split(" ", 2)
                : new String[] {state.equals("go") ? "held" : state, "no response"};
        state = response[0];
        if (!response[1].equals(shown)) {
            shown = response[1];
            shownSince = cluster.agenda.now();
        }
        if (state.equals("go")) {
            cluster.records.listeners.forEach(listener -> listener.rebooting(machine.node));
            command.ifPresentOrElse(this::runCommand, this::reboot);
        } else if (cluster.agenda.now() >= end) {
            step("cancel");
            exit();
        } else {
            later(1000, this::poll);
        }
    }

    private void runCommand(String name) {
        command = Optional.empty();
        if (name.equals("restart")) {
            stopSystole(() -> cluster.startProcessWithin(machine.node, 500, 3000));
        }
        later(3000, () -> {
            if (name.equals("false")) {
                step("failed:the command exited with 1");
                exit();
            } else {
                poll();
            }
        });
    }

    private void reboot() {
        exit();
        stopSystole(() -> cluster.reset(machine.node, "reset"));
    }

    /** Like systemd, it waits for a clean exit for 90 s. */
    private void stopSystole(Runnable then) {
        cluster.process(machine.node).ifPresent(process -> process.tell(new Event.DrainSelf()));
        awaitExit(machine.boot, cluster.agenda.now() + 90_000, then);
    }

    private void awaitExit(int boot, long limit, Runnable then) {
        cluster.busyWithin(200, 200, () -> {
            if (machine.boot != boot || !machine.power) {
                return;
            }
            if (cluster.process(machine.node).isPresent() && cluster.agenda.now() < limit) {
                awaitExit(boot, limit, then);
            } else {
                cluster.endProcess(machine.node, "killed");
                then.run();
            }
        });
    }

    private void exit() {
        machine.clients.remove(id);
    }
}
