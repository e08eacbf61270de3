package org.systole.core.command.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.monitoring.Why;
import org.systole.core.command.operation.ResourceMoves;
import org.systole.core.command.operation.ResourceParameter;
import org.systole.core.command.operation.ResourceParameter.Kind;
import org.systole.core.command.operation.ResourceRepair;
import org.systole.core.command.operation.ResourceRepair.Extent;
import org.systole.core.command.operation.ResourceRepair.FailedOperation;
import org.systole.core.command.operation.ResourceRestart;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code crm_resource}: everything about one resource. */
public final class CrmResource implements Command {
    /** One thing it can do. */
    private interface Task {
        ExitCode run(Session session) throws Refusal, UsageError;
    }

    private static final Map<String, Task> TASKS = new TreeMap<>();

    /** Those that take words of their own: an agent, or parameters that are put over the configured ones. */
    private static final Set<String> WITH_OPERANDS = new TreeSet<>(Set.of("list-agents", "digests"));

    static {
        WITH_OPERANDS.addAll(AgentCalls.TASKS.keySet());
        TASKS.put("list", ResourceQueries::list);
        TASKS.put("list-raw", ResourceQueries::listRaw);
        TASKS.put("locate", ResourceQueries::locate);
        TASKS.put("query-xml", ResourceQueries::xml);
        TASKS.put("query-xml-raw", ResourceQueries::xml);
        TASKS.put("list-operations", OperationListing::print);
        TASKS.put("list-all-operations", OperationListing::print);
        TASKS.put("constraints", ResourceQueries::constraints);
        TASKS.put("list-agents", AgentQueries::agents);
        TASKS.put("list-standards", AgentQueries::standards);
        TASKS.put("list-ocf-providers", AgentQueries::providers);
        TASKS.put("list-ocf-alternatives", AgentQueries::alternatives);
        TASKS.put("list-options", OptionListing::ofResources);
        TASKS.put("show-metadata", AgentQueries::metadata);
        TASKS.put("why", s -> Why.resources(s, s.words().value("resource"), node(s)));
        TASKS.put("set-parameter", CrmResource::setParameter);
        TASKS.put("get-parameter", CrmResource::getParameter);
        TASKS.put("delete-parameter", CrmResource::deleteParameter);
        TASKS.put("get-property", CrmResource::getProperty);
        TASKS.put("set-property", CrmResource::setProperty);
        TASKS.put("move", s -> moves(s).move(node(s), s.isForced()));
        TASKS.put("ban", s -> moves(s).ban(node(s)));
        TASKS.put("clear", CrmResource::clear);
        TASKS.put("cleanup", s -> cleanUp(s, s.isForced() ? Extent.ALL : Extent.FAILED));
        TASKS.put("refresh", s -> cleanUp(s, Extent.ALL_BUT_HELD));
        TASKS.put("restart", s -> ResourceRestart.restart(s, s.words().need("resource"), node(s)));

        TASKS.put("stack", ConstraintStack::print);
        TASKS.put("digests", ParameterDigests::print);
        TASKS.put("delete", CrmResource::delete);
        TASKS.put(
                "fail",
                s -> ResourceRepair.fail(
                        s,
                        s.words().need("resource"),
                        node(s).orElseThrow(() -> new UsageError("--node is required"))));
        AgentCalls.TASKS.keySet().forEach(task -> TASKS.put(task, session -> AgentCalls.run(session, task)));
    }

    @Override
    public Syntax syntax() {
        return new Syntax(
                "crm_resource",
                "shows and changes one resource",
                List.of(
                        "--list | --list-raw | --list-agents",
                        "-r RESOURCE --locate | --why [-N NODE] | --query-xml",
                        "-r RESOURCE -p NAME -v VALUE [--meta | --utilization]",
                        "-r RESOURCE -g NAME | -d NAME [--meta | --utilization]",
                        "-r RESOURCE --move [-N NODE] | --ban [-N NODE] | --clear",
                        "[-r RESOURCE] --cleanup [-N NODE]"),
                options(),
                List.of(
                        "crm_resource -r server0 -p target_role -v stopped",
                        "crm_resource -r server0 --why",
                        "crm_resource -r server0 --move -N node5 --dry-run"));
    }

    private static List<Option> options() {
        List<Option> all = new ArrayList<>(queries());
        all.addAll(changes());
        all.addAll(calls());
        return all;
    }

    /** What is done here, past the cluster. */
    private static List<Option> calls() {
        return List.of(
                Option.perhaps(' ', "validate", "LEVEL", "have the agent validate its parameters"),
                Option.perhaps(' ', "force-check", "LEVEL", "run the monitor operation locally"),
                Option.flag(' ', "force-start", "start the resource locally while it is unmanaged"),
                Option.flag(' ', "force-stop", "stop the resource locally, bypassing the cluster"),
                Option.flag(' ', "force-promote", "promote the resource locally, like --force-start"),
                Option.flag(' ', "force-demote", "demote the resource locally, bypassing the cluster"),
                Option.value(' ', "class", "CLASS", "with --validate and without -r: the agent's class, such as ocf"),
                Option.value(' ', "provider", "PROVIDER", "its provider, such as heartbeat"),
                Option.value(' ', "agent", "TYPE", "its type, such as IPaddr2"),
                Option.value(' ', "option", "NAME=VALUE", "a parameter for the agent"));
    }

    private static List<Option> queries() {
        return List.of(
                Option.value('r', "resource", "ID", "the resource: a primitive, group or clone"),
                Option.flag('L', "list", "list resources and their states"),
                Option.flag('l', "list-raw", "list the ids of all instances"),
                Option.flag('W', "locate", "show where the resource is running"),
                Option.flag('Y', "why", "explain where it runs, or why it is stopped"),
                Option.flag('q', "query-xml", "print its configuration"),
                Option.flag('w', "query-xml-raw", "same as --query-xml"),
                Option.flag('O', "list-operations", "list the operations since the last start on each node"),
                Option.flag('o', "list-all-operations", "list all recorded operations"),
                Option.flag('a', "constraints", "list the constraints that refer to it"),
                Option.flag('A', "stack", "list its location and colocation constraints, recursively"),
                Option.flag(' ', "digests", "print the digests that detect parameter changes; with -N"),
                Option.perhaps(' ', "list-agents", "STANDARD:PROVIDER", "list all agents, or those of one kind"),
                Option.flag(' ', "list-standards", "list the available agent classes"),
                Option.flag(' ', "list-ocf-providers", "list the available OCF providers"),
                Option.value(
                        ' ', "list-ocf-alternatives", "TYPE", "list the providers that have an agent of that type"),
                Option.value(' ', "list-options", "TYPE", "describe the options of a type: primitive or fencing"),
                OptionListing.ALL,
                Option.value(' ', "show-metadata", "AGENT", "print the metadata of class:provider:type"),
                Option.value('G', "get-property", "NAME", "print an XML attribute, such as type"),
                Common.XML_FILE,
                Option.value('g', "get-parameter", "NAME", "print a parameter"));
    }

    private static List<Option> changes() {
        return List.of(
                Option.value('p', "set-parameter", "NAME", "set a parameter to the value of -v"),
                Option.value('S', "set-property", "NAME", "set an XML attribute to the value of -v"),
                Option.value('v', "parameter-value", "VALUE", "the value"),
                Option.value('d', "delete-parameter", "NAME", "remove a parameter"),
                Option.flag('m', "meta", "the parameter is a meta attribute, such as target-role"),
                Option.flag('z', "utilization", "the parameter is a utilization attribute"),
                Option.value('s', "set-name", "ID", "only in the set with this id"),
                Option.value('i', "nvpair", "ID", "the parameter with this XML id"),
                Option.flag(' ', "recursive", "also apply to all resources colocated with it"),
                Option.flag('M', "move", "move it to -N, or away; adds a constraint that --clear removes"),
                Option.flag('B', "ban", "ban it from a node; adds a constraint that --clear removes"),
                Option.flag('U', "clear", "remove the constraints of --move and --ban"),
                Option.value('u', "lifetime", "TIME", "how long the constraint applies, such as PT30M"),
                Option.flag(' ', "promoted", "the constraint applies to the promoted role only"),
                Option.flag(' ', "master", "same as --promoted"),
                Option.flag('C', "cleanup", "clear its failures, so that it is retried"),
                Option.flag('R', "refresh", "clear its recorded state, so that it is probed again"),
                Option.flag('e', "expired", "with --clear: only expired constraints; -r is optional"),
                Option.flag(' ', "restart", "stop it, start it again, and wait for both"),
                Option.perhaps(' ', "wait", "SECONDS", "wait until no actions are pending; also after a change"),
                Option.value('n', "operation", "OPERATION", "with --cleanup: only if this operation failed"),
                Option.value('I', "interval", "TIME", "the interval of that operation"),
                Option.flag('F', "fail", "mark it as failed on -N, so that the cluster recovers it"),
                Option.flag('D', "delete", "delete it from the configuration; requires -t"),
                Option.value('t', "resource-type", "ELEMENT", "its element type: primitive, group, clone"),
                Option.value('N', "node", "NODE", "the node"),
                Option.value('H', "host-uname", "NODE", "same as --node (Heartbeat's spelling)"),
                Option.value('T', "timeout", "SECONDS", Common.TIMEOUT.help()),
                Common.FORCE,
                Common.REASON,
                Common.DRY_RUN,
                Common.QUIET,
                Common.VERBOSE);
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        List<String> asked = session.words().given(TASKS.keySet());
        if (asked.size() != 1 || !WITH_OPERANDS.contains(asked.get(0))) {
            session.words().refuseOperands("specify the resource with -r and the node with -N");
        }
        if (asked.isEmpty() && session.words().has("wait")) {
            return ExitCode.OK;
        }
        if (asked.size() > 1 || (asked.isEmpty() && session.words().has("resource"))) {
            throw new UsageError("specify exactly one command: --" + String.join(", --", TASKS.keySet()));
        }
        return TASKS.get(asked.isEmpty() ? "list" : asked.get(0)).run(session);
    }

    /** The node named, or empty. */
    static Optional<String> node(Session session) {
        return session.words().value("node").or(() -> session.words().value("host-uname"));
    }

    private static ResourceMoves moves(Session session) throws UsageError {
        Parsed words = session.words();
        return new ResourceMoves(
                session, words.need("resource"), words.has("promoted") || words.has("master"), words.value("lifetime"));
    }

    private static ExitCode clear(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        if (!words.has("resource") && !words.has("expired")) {
            throw new UsageError("--resource is required");
        }
        return ResourceMoves.clear(
                session, words.value("resource"), node(session), words.has("expired"), session.isForced());
    }

    private static ExitCode cleanUp(Session session, Extent extent) throws Refusal, UsageError {
        Parsed words = session.words();
        return ResourceRepair.cleanUp(session, words.value("resource"), node(session), operation(words), extent);
    }

    static FailedOperation operation(Parsed words) throws UsageError {
        return new FailedOperation(words.nonEmpty("operation"), words.value("interval"));
    }

    private static ResourceParameter parameter(Session session, String id, String option) throws Refusal, UsageError {
        Parsed words = session.words();
        Kind kind = words.has("utilization") ? Kind.UTILIZATION : words.has("meta") ? Kind.META : Kind.BY_NAME;
        return new ResourceParameter(session, id, kind, words.need(option), CrmAttribute.filter(session));
    }

    private static ExitCode setParameter(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        if (words.has("nvpair") && !words.has("resource")) {
            return new PairById(session, words.need("nvpair")).set(words.need("parameter-value"));
        }
        String named = words.need("resource");
        for (String id : words.has("recursive") ? ResourceParameter.withDependents(session, named) : List.of(named)) {
            parameter(session, id, "set-parameter")
                    .set(words.value("parameter-value")
                            .orElseThrow(() -> new UsageError("--set-parameter needs a value: add -v VALUE")));
        }
        return ExitCode.OK;
    }

    private static ExitCode getParameter(Session session) throws Refusal, UsageError {
        session.println(parameter(session, session.words().need("resource"), "get-parameter")
                .effective());
        return ExitCode.OK;
    }

    private static ExitCode deleteParameter(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        return words.has("nvpair") && !words.has("resource")
                ? new PairById(session, words.need("nvpair")).delete()
                : parameter(session, words.need("resource"), "delete-parameter").delete();
    }

    private static Element resource(Session session) throws Refusal, UsageError {
        return new ResourceTree(session.cib()).resource(session.words().need("resource"));
    }

    private static ExitCode getProperty(Session session) throws Refusal, UsageError {
        resource(session).attribute(session.words().need("get-property")).ifPresent(session::println);
        return ExitCode.OK;
    }

    private static ExitCode setProperty(Session session) throws Refusal, UsageError {
        Element resource = resource(session);
        String name = session.words().need("set-property");
        if (!name.matches("class|provider|type|template|description")) {
            throw new UsageError("--set-property takes class, provider, type, template or description");
        }
        return session.change(
                CibRequest.Operation.MODIFY,
                Element.of(
                        resource.name(),
                        "id",
                        resource.id(),
                        name,
                        session.words().need("parameter-value")));
    }

    private static ExitCode delete(Session session) throws Refusal, UsageError {
        String id = session.words().need("resource");
        Element resource = new ResourceTree(session.cib()).resource(id);
        String type = session.words()
                .value("resource-type")
                .orElseThrow(() -> new UsageError("specify the type of " + id + ": -t " + resource.name()));
        if (!type.equals(resource.name())) {
            session.remark(id + " is not a " + type + " but a " + resource.name() + "; nothing was deleted.");
            return ExitCode.OK;
        }
        return session.delete(resource.name(), resource.id());
    }
}
