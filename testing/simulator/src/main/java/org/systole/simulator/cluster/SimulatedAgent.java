package org.systole.simulator.cluster;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.cib.view.resource.Definition;
import org.systole.core.controller.event.Event;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.Restart;

/** The resource agents of one machine. They tell the truth, except where {@link AgentFaults} says otherwise. */
public final class SimulatedAgent {
    /** It can migrate, and reloads the parameter {@code colour}. */
    public static final String SERVICE = "ocf:sim:Service";

    /** It keeps its own promotion score. */
    public static final String STATEFUL = "ocf:sim:Stateful";

    /** It sets the node attribute {@link #PING_ATTRIBUTE} while it runs. */
    public static final String PING = "ocf:sim:Ping";

    /** Followed by the value of {@code size} with which the password was given. */
    public static final String PASSWORD_OF_SIZE = "right-size";

    public static final String PING_ATTRIBUTE = "pingd";
    public static final List<String> TYPES = List.of(SERVICE, STATEFUL, PING);

    /** The setting {@code slow-agents} names the nodes and the actions that take this long. */
    private static final int SLOW_MILLIS = 8000;

    private static final int OK = 0;
    private static final int ERROR = 1;
    private static final int INVALID_PARAMETER = 2;
    private static final int NOT_INSTALLED = 5;
    static final int NOT_RUNNING = 7;
    private static final int PROMOTED = 8;
    private static final List<String> NEED_RESTART = List.of("size", "password");

    private final SimulatedCluster cluster;
    private final NodeProcess process;
    private final Machine machine;
    private final SortedMap<String, Integer> lastFailedMonitors = new TreeMap<>();

    /** @param parameters those of the definition, with the values of secrets */
    record Call(
            String resource, Definition definition, SortedMap<String, String> parameters, String action, String peer) {}

    SimulatedAgent(SimulatedCluster cluster, NodeProcess process) {
        this.cluster = cluster;
        this.process = process;
        this.machine = process.machine();
    }

    /** The agent's metadata. */
    static Optional<String> describe(String agent) {
        return Optional.of("""
                <resource-agent name="simulated"><parameters>
                <parameter name="size"/><parameter name="colour" reloadable="1"/><parameter name="password"/>
                </parameters><actions><action name="start" timeout="20s"/><action name="stop" timeout="20s"/>
                <action name="promote" timeout="20s"/><action name="demote" timeout="20s"/>
                <action name="monitor" interval="4s" timeout="20s"/></actions></resource-agent>
                """).filter(any -> TYPES.contains(agent));
    }

    static Event.Execution exit(int code) {
        return new Event.Execution(
                false, OperationRecord.Ended.DONE, code, code == ERROR ? "simulated failure" : "", 10);
    }

    long durationMillis(String resource, String action) {
        List<String> slow = List.of(cluster.setup.text("slow-agents", "").split(" ", -1));
        boolean isSlow = slow.contains(machine.node.value()) && slow.contains(action);
        return (isSlow ? SLOW_MILLIS : 1)
                + cluster.agenda.pick((int) cluster.setup.number("agent-ms", 20))
                + machine.faults.delayMillis(resource, action);
    }

    Event.Execution call(Call call) {
        boolean fails = machine.faults.takeFailure(call.resource(), call.action());
        requireSecret(call);
        requireOwnSecret(call);
        boolean unexecuted = machine.faults.withoutInterpreter.contains(call.resource());
        if (unexecuted && call.action().equals("stop") && !machine.runs(call.resource())) {
            return exit(OK); // as after a start that was never executed
        }
        int code = machine.faults.withoutProgram.contains(call.resource()) ? NOT_INSTALLED : execute(call, fails);
        boolean expected = code == OK
                || code == PROMOTED
                || (code == NOT_RUNNING && call.action().equals("probe"));
        if (!expected && !repeatsFailure(call, code)) {
            cluster.record(Observation.Kind.FAILED, machine.node, call.resource(), call.action());
        }
        if (unexecuted) {
            return new Event.Execution(false, OperationRecord.Ended.NOT_INSTALLED, code, "no interpreter", 10);
        }
        writeAttributes(call);
        if (expected && !call.action().equals("monitor")) {
            return new Event.Execution(
                    false,
                    OperationRecord.Ended.DONE,
                    code,
                    "",
                    10,
                    Restart.of(NEED_RESTART, call.definition().parameters()));
        }
        return code == ERROR && cluster.agenda.chance(0.3)
                ? new Event.Execution(false, OperationRecord.Ended.TIMEOUT, ERROR, "simulated timeout", 10)
                : exit(code);
    }

    /** Like an agent that sets a password, it accepts any. Only a probe may get the reference. */
    private void requireSecret(Call call) {
        if ("lrm://".equals(call.parameters().get("password")) && !call.action().equals("probe")) {
            cluster.report(
                    "secret-missing/" + call.action(),
                    call.resource() + " has got the password lrm:// on " + machine.node);
        }
    }

    /** A password that was given with a new size is not for a service that still runs with another size. */
    private void requireOwnSecret(Call call) {
        Machine.Service service = machine.services.get(call.resource());
        String password = call.parameters().getOrDefault("password", "");
        String size = call.parameters().get("size");
        if (service != null
                && password.startsWith(PASSWORD_OF_SIZE)
                && !password.equals(PASSWORD_OF_SIZE + size)
                && !password.equals(service.parameters.get("password"))
                && Objects.equals(size, service.parameters.get("size"))) {
            cluster.report(
                    "secret-misdirected/" + call.action(),
                    call.resource() + " has got the password of another definition on " + machine.node);
        }
    }

    /** A monitor that keeps failing in the same way is no new event. */
    private boolean repeatsFailure(Call call, int code) {
        return call.action().equals("monitor") && Objects.equals(lastFailedMonitors.put(call.resource(), code), code);
    }

    private int execute(Call call, boolean fails) {
        Machine.Service service = machine.services.get(call.resource());
        boolean visible = service != null && !service.hidden;
        if (call.action().matches("probe|monitor")) {
            if (!fails && visible) {
                lastFailedMonitors.remove(call.resource());
            }
            return fails ? ERROR : !visible ? NOT_RUNNING : service.promoted ? PROMOTED : OK;
        }
        lastFailedMonitors.remove(call.resource());
        if (call.action().equals("start")
                && AgentValidation.rejection(call.parameters()).isPresent()) {
            return INVALID_PARAMETER;
        }
        boolean takesEffect = !fails || cluster.agenda.chance(0.5);
        int code = switch (call.action()) {
            case "start" -> takesEffect ? start(call) : OK;
            case "stop" -> fails || !visible ? OK : stop(call.resource(), service);
            case "promote" -> !visible ? NOT_RUNNING : takesEffect ? setRole(call.resource(), service, true) : OK;
            case "demote" -> !visible ? NOT_RUNNING : takesEffect ? setRole(call.resource(), service, false) : OK;
            case "migrate_to" -> !visible ? NOT_RUNNING : takesEffect ? send(call) : OK;
            case "migrate_from" -> visible ? OK : ERROR;
            case "reload-agent" -> !visible ? NOT_RUNNING : takesEffect ? reload(call, service) : OK;
            default -> OK;
        };
        return fails ? ERROR : code;
    }

    private int start(Call call) {
        if (machine.runs(call.resource())) {
            machine.services.get(call.resource()).hidden = false;
            return OK;
        }
        Machine.Service service = new Machine.Service(call.parameters());
        machine.services.put(call.resource(), service);
        cluster.record(Observation.Kind.STARTED, machine.node, call.resource(), "");
        if (machine.faults.takeFailure(call.resource(), AgentFaults.CRASH)) {
            cluster.busyWithin(100, 3000, () -> {
                if (service.equals(machine.services.get(call.resource()))) {
                    cluster.endService(machine.node, call.resource(), "crashed");
                }
            });
        }
        return OK;
    }

    private int stop(String resource, Machine.Service service) {
        if (machine.faults.takeFailure(resource, AgentFaults.HALF_STOP)) {
            service.hidden = true;
            return ERROR;
        }
        machine.services.remove(resource);
        cluster.record(Observation.Kind.STOPPED, machine.node, resource, "");
        return OK;
    }

    private int setRole(String resource, Machine.Service service, boolean promoted) {
        if (service.promoted != promoted) {
            service.promoted = promoted;
            cluster.record(promoted ? Observation.Kind.PROMOTED : Observation.Kind.DEMOTED, machine.node, resource, "");
        }
        return OK;
    }

    private int send(Call call) {
        Machine target = cluster.machine(new NodeId(call.peer()));
        if (!cluster.network.isLinked(machine.node, target.node) || target.runs(call.resource())) {
            return ERROR;
        }
        // Without fencing, a node that has left is assumed to run nothing, and no rule could make that safe.
        if (!cluster.log.committed().fencingEnabled()
                && cluster.process(target.node).isEmpty()) {
            return ERROR;
        }
        target.services.put(call.resource(), machine.services.remove(call.resource()));
        cluster.record(Observation.Kind.MIGRATED, target.node, call.resource(), machine.node.value());
        return OK;
    }

    private static int reload(Call call, Machine.Service service) {
        SortedMap<String, String> now = new TreeMap<>(service.parameters);
        now.compute("colour", (name, old) -> call.parameters().get(name));
        service.parameters = now;
        return OK;
    }

    /** Like the stock agents, these correct their attributes in every call. */
    private void writeAttributes(Call call) {
        boolean runs = machine.runs(call.resource());
        if (machine.faults.withoutProgram.contains(call.resource())
                || (!runs && call.action().equals("probe"))) {
            return;
        }
        if (call.definition().agent().equals(PING)) {
            process.access()
                    .setOwnAttribute(
                            call.resource(),
                            PING_ATTRIBUTE,
                            Optional.of(machine.carrier ? "1" : "0").filter(any -> runs));
        } else if (call.definition().agent().equals(STATEFUL)) {
            process.access()
                    .setOwnAttribute(
                            call.resource(),
                            "master-" + call.resource(),
                            Optional.of(machine.isPromoted(call.resource()) ? "10" : "5")
                                    .filter(any -> runs));
        }
    }
}
