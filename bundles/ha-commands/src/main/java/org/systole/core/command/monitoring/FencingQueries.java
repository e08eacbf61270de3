package org.systole.core.command.monitoring;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Metadata;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.model.NodeId;
import org.systole.core.command.ExitCode;
import org.systole.core.command.FencingTools;
import org.systole.core.command.check.AgentNames;
import org.systole.core.command.operation.ResourceMoves;
import org.systole.core.command.session.CallerEnvironment;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.FencingParameters;
import org.systole.core.fencing.config.FencingParameters.Problem;
import org.systole.core.fencing.config.FencingTopology;

/** Which devices and drivers there are, whom they can fence, and whether a device answers. */
public final class FencingQueries {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Session session;

    public FencingQueries(Session session) {
        this.session = session;
    }

    private FencingDevices devices() {
        return FencingDevices.of(
                session.cib(), session.clock().instant(), session.clock().getZone());
    }

    /** The configured devices. */
    public ExitCode registered() {
        List<Device> all = devices().all();
        all.forEach(d -> session.println(d.id() + "\t" + d.type() + targets(d)));
        if (all.isEmpty()) {
            session.println("No fence device is configured.");
        }
        return ExitCode.OK;
    }

    private static String targets(Device device) {
        return device.plugs().isEmpty()
                ? ""
                : "\tfor " + String.join(" ", device.plugs().keySet());
    }

    /** The devices that can fence a node, level by level. */
    public ExitCode fencing(NodeId node) {
        FencingTopology.Levels levels = FencingTopology.of(
                        devices(), session.cluster().fencing().reports())
                .of(node);
        SortedSet<String> found = new TreeSet<>();
        for (FencingTopology.Level level : levels.levels()) {
            level.devices().stream().map(Device::id).filter(found::add).forEach(session::println);
        }
        levels.unusable().forEach(session::warn);
        session.println(
                found.isEmpty()
                        ? "No devices found"
                        : found.size() + (found.size() == 1 ? " device found" : " devices found"));
        return ExitCode.OK;
    }

    public ExitCode installed() {
        List<String> types = AgentNames.offered(session.snapshot()).stream()
                .filter(agent -> agent.startsWith(AgentNames.STONITH))
                .map(agent -> agent.substring(AgentNames.STONITH.length()))
                .toList();
        types.forEach(session::println);
        session.data("drivers", types);
        return ExitCode.OK;
    }

    /** Whether a device answers this node. */
    public ExitCode query(String id) throws Refusal, UsageError {
        Device device = device(id);
        List<String> where = ResourceMoves.runningOn(session, device.id());
        session.println(
                where.isEmpty()
                        ? id + " is not running; it is still used for fencing unless it is disabled."
                        : id + " is running on " + String.join(" ", where));
        look(device, Kind.MONITOR);
        session.println(id + " responds to " + session.snapshot().self());
        return ExitCode.OK;
    }

    Device device(String id) throws Refusal {
        String known = new ResourceTree(session.cib()).resource(id).id();
        return devices()
                .device(known)
                .orElseThrow(() ->
                        new Refusal(ExitCode.NO_SUCH_OBJECT, "'" + id + "' is not a fence device, or it is disabled."));
    }

    private Outcome.Confirmed look(Device device, Kind kind) throws Refusal, UsageError {
        Outcome outcome = session.cluster()
                .fencing()
                .look(device.id(), kind, session.patience(PATIENCE))
                .orElseThrow(() -> new Refusal(
                        ExitCode.UNAVAILABLE,
                        device.id()
                                + " was not checked: no node is running here, or the device is busy fencing a node."));
        if (outcome instanceof Outcome.Confirmed confirmed) {
            return confirmed;
        }
        String why = outcome instanceof Outcome.Failed f ? f.reason() : ((Outcome.Unknown) outcome).reason();
        throw new Refusal(ExitCode.ERROR, device.id() + " failed the device check: " + why);
    }

    /** The nodes a device can fence: those the configuration names, else what the device lists. */
    public ExitCode targets(String id) throws Refusal, UsageError {
        Device device = device(id);
        if (!device.anyNode()) {
            device.plugs().keySet().forEach(session::println);
            return ExitCode.OK;
        }
        Outcome.Confirmed listed = look(device, Kind.LIST);
        listed.observed().keySet().forEach(plug -> {
            String name = listed.names().getOrDefault(plug, "");
            session.println(name.isEmpty() ? plug : plug + "\t" + name);
        });
        return ExitCode.OK;
    }

    private Metadata said(String type) throws Refusal {
        FencingTools tools = session.cluster().fencing();
        return tools.metadata(type)
                .orElseThrow(() -> new Refusal(
                        ExitCode.NO_SUCH_OBJECT,
                        "There is no fencing driver '" + type + "' on this node; "
                                + (tools.types().isEmpty()
                                        ? "no drivers are installed, or no node is running here."
                                        : "available drivers: " + String.join(" ", tools.types()) + ".")));
    }

    public ExitCode metadata() throws Refusal, UsageError {
        Metadata said = said(session.words().need("agent"));
        session.println(said.shortDescription());
        for (Parameter p : said.parameters()) {
            session.println(p.name() + "\t" + (p.required() ? "required" : "") + (p.secret() ? " secret" : "")
                    + (p.defaultValue().isEmpty() ? "" : " default " + p.defaultValue()) + "\t" + p.description());
        }
        said.traits().stream().sorted().forEach(t -> session.println("trait\t" + t));
        return ExitCode.OK;
    }

    /** Whether parameters would do, without a word to the device. */
    public ExitCode validate() throws Refusal, UsageError {
        String type = session.words().need("agent");
        List<Problem> problems = FencingParameters.problems(type, said(type), given());
        if (!problems.isEmpty()) {
            throw new Refusal(
                    ExitCode.CONFIGURATION,
                    "Validation of " + type + " failed: "
                            + problems.stream().map(Problem::toString).collect(Collectors.joining("; ")));
        }
        if (!session.isQuiet()) {
            session.println("Validation of " + type + " succeeded");
        }
        return ExitCode.OK;
    }

    private Map<String, String> given() throws UsageError {
        Map<String, String> given = new TreeMap<>();
        for (String option : session.words().values("option")) {
            int equals = option.indexOf('=');
            if (equals < 1) {
                throw new UsageError("--option " + option.replaceAll("=.*", "") + " is not NAME=VALUE");
            }
            given.put(option.substring(0, equals), option.substring(equals + 1));
        }
        for (String name : session.words().values("env-option")) {
            String variable = "OCF_RESKEY_" + name;
            given.put(
                    name,
                    CallerEnvironment.value(session.terminal(), variable)
                            .orElseThrow(
                                    () -> new UsageError("--env-option " + name + ": $" + variable + " is not set")));
        }
        return given;
    }
}
