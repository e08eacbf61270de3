package org.systole.core.node.validation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.notify.Notifier;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.Outcome;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Bundle;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.cib.view.rule.Score;
import org.systole.core.alert.LocalNotifiers;
import org.systole.core.controller.event.ConfigurationChangeRules;
import org.systole.core.node.operation.CallMeta;
import org.systole.core.node.operation.LocalOperations;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.node.validation.ParameterCheck.Finding;
import org.systole.core.node.validation.ParameterCheck.Question;
import org.systole.core.node.validation.ParameterCheck.Sheet;
import org.systole.core.registry.Offers;
import org.systole.core.request.Answer;
import org.systole.core.request.Caller;
import org.systole.core.request.InvalidValue;
import org.systole.core.request.Rights;
import org.systole.core.request.Verb;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.codec.RenderedCib;
import org.systole.core.state.secret.SecretReferences;
import org.systole.support.DaemonThreads;

/**
 * Asks, before a change of the configuration is committed, the agents of the nodes that may run what it changes. Nodes
 * that do not know the question, or do not answer in time, are done without.
 */
public final class ChangeCheck implements NodeServices.Service {
    /** For the agents' answers. */
    static final Duration LIMIT = Duration.ofSeconds(2);

    /** For the way there and back, and for nodes that are slower than others. */
    private static final Duration WAY = Duration.ofMillis(500);

    private static final Set<Operation> NEVER = Set.of(Operation.ERASE, Operation.BUMP);

    /** Deleting is checked only where it takes a parameter from a running resource. */
    private static final Set<Operation> DELETING = Set.of(Operation.DELETE, Operation.DELETE_ALL);

    /** The sections that parameters come from. */
    private static final List<String> CHECKED = List.of("resources", "rsc_defaults", "nodes");

    private final Executor threads;
    private final NodeTimer timer;

    private final RenderedCib rendered = new RenderedCib();
    private final NodeId self;
    private final LocalCheck local;
    private final Dispatch dispatch;

    private volatile NotifierCheck notifiers;

    /** Its threads end by themselves when no change has come for a minute. */
    public ChangeCheck(NodeId self, LocalCheck local, Dispatch dispatch) {
        this(
                self,
                local,
                dispatch,
                NodeTimer.SYSTEM,
                Executors.newCachedThreadPool(DaemonThreads.factory("systole-change-check")));
    }

    public ChangeCheck(NodeId self, LocalCheck local, Dispatch dispatch, NodeTimer timer, Executor threads) {
        this.timer = timer;
        this.threads = threads;
        this.self = self;
        this.local = local;
        this.dispatch = dispatch;
        this.notifiers = new NotifierCheck(
                new LocalNotifiers(new Offers<>("Notifier", Notifier.TYPE)), dispatch, timer, threads);
    }

    /** The same, which also has these notifiers check alerts. */
    public ChangeCheck withNotifiers(LocalNotifiers deployed) {
        notifiers = new NotifierCheck(deployed, dispatch, timer, threads);
        return this;
    }

    Executor threads() {
        return threads;
    }

    @Override
    public void register(NodeServices services) {
        services.onRequest(Dispatch.NOTIFIER, (from, body) -> notifiers.answer(body));
    }

    /**
     * What the agents have to say, each sentence with the nodes that say it.
     *
     * @param refusals values that can never be right
     * @param warnings everything else
     * @param ofResources whether a refusal is about a resource
     */
    record Verdict(List<InvalidValue> refusals, List<String> warnings, boolean forceable, boolean ofResources) {
        static final Verdict NOTHING = new Verdict(List.of(), List.of(), true, false);

        Verdict warning(List<String> more) {
            return and(new Verdict(List.of(), more, true, false));
        }

        Verdict and(Verdict other) {
            return new Verdict(
                    Stream.concat(refusals.stream(), other.refusals.stream()).toList(),
                    Stream.concat(warnings.stream(), other.warnings.stream()).toList(),
                    forceable && other.forceable,
                    ofResources || other.ofResources);
        }

        Answer.Refused refusal() {
            String risk = ofResources ? " If the agent then fails to stop the resource, its node is fenced." : "";
            return new Answer.Refused(
                    Outcome.INVALID,
                    "Nothing was changed, because a value is invalid. "
                            + refusals.stream().map(InvalidValue::message).collect(Collectors.joining(". "))
                            + (forceable ? ". Correct it, or repeat the command with --force." + risk : "."),
                    refusals);
        }
    }

    /**
     * Has the change committed unless an agent refuses it, and tells what the agents had to say.
     *
     * @param now what this node knows, which coordinates
     * @param commit commits it
     */
    public CompletableFuture<Answer> before(
            NodeSnapshot now, Verb.ChangeConfiguration change, Supplier<CompletableFuture<Answer>> commit) {
        return of(now, change.request(), change.secrets()).thenCompose(verdict -> {
            if (!verdict.refusals().isEmpty() && !(change.force() && verdict.forceable())) {
                return CompletableFuture.completedFuture(verdict.refusal());
            }
            return commit.get().thenApply(answer -> told(answer, verdict));
        });
    }

    private static Answer told(Answer answer, Verdict verdict) {
        if (!(answer instanceof Answer.Done done)) {
            return answer;
        }
        List<String> warnings = new ArrayList<>(done.warnings());
        verdict.refusals()
                .forEach(r -> warnings.add("changed because of --force, although it is invalid. " + r.message()));
        warnings.addAll(verdict.warnings());
        return new Answer.Done(done.sentence(), warnings);
    }

    /** Never fails; takes no longer than the limit, and nothing where no agent has to be asked. */
    private CompletableFuture<Verdict> of(NodeSnapshot now, CibRequest request, KeptSecrets secrets) {
        if (NEVER.contains(request.operation())) {
            return CompletableFuture.completedFuture(Verdict.NOTHING);
        }
        return CompletableFuture.supplyAsync(
                        () -> CibChanges.draft(cib(now), request).childOrEmpty("configuration"), threads)
                .thenComposeAsync(
                        draft -> ask(sheets(
                                        now, request, draft, SecretReferences.withRenamed(now.state(), draft, secrets)))
                                .thenCombine(checkAlerts(now, request, draft, secrets), Verdict::and)
                                .thenApply(verdict -> withLockedOutUsers(verdict, now, draft))
                                .thenApply(verdict -> verdict.warning(SecretWarnings.of(now.state(), draft, secrets))),
                        threads)
                .exceptionally(e -> Verdict.NOTHING.warning(
                        List.of("the agents could not validate this change: " + Dispatch.messageOf(e))));
    }

    private Verdict withLockedOutUsers(Verdict verdict, NodeSnapshot now, Element draft) {
        List<String> warnings = new ArrayList<>();
        now.state().users().all().forEach((name, user) -> {
            Caller caller = Caller.of(name, user.role());
            if (!draft.children().isEmpty()
                    && !Rights.of(caller, cib(now).replacing(draft)).readsAll()
                    && Rights.of(caller, cib(now)).readsAll()) {
                warnings.add("with these ACLs, " + name + " cannot use JMX, Jolokia, the metrics or the console;"
                        + " give that user a role that reads /cib");
            }
        });
        return verdict.warning(warnings);
    }

    private CompletableFuture<Verdict> checkAlerts(
            NodeSnapshot now, CibRequest request, Element draft, KeptSecrets given) {
        Element current = now.state().configuration();
        if (given.all().isEmpty() && draft.child("alerts").equals(current.child("alerts"))) {
            return CompletableFuture.completedFuture(Verdict.NOTHING);
        }
        KeptSecrets stored = now.state().secrets();
        List<NodeId> others = now.view().members().keySet().stream()
                .filter(node -> !node.equals(self) && !now.state().isWorker(node))
                .toList();
        return AlertChange.between(
                        AlertChange.revealed(current, now.time(), KeptSecrets.NONE, stored),
                        AlertChange.revealed(draft, now.time(), given, stored),
                        request)
                .verdict(notifiers, others);
    }

    private synchronized Element cib(NodeSnapshot now) {
        return rendered.of(now.state(), true);
    }

    /** What to ask each node. */
    private Map<NodeId, List<Question>> sheets(
            NodeSnapshot now, CibRequest request, Element draft, KeptSecrets secrets) {
        if (secrets.all().isEmpty()
                && CHECKED.stream()
                        .allMatch(s -> draft.child(s)
                                .equals(now.state().configuration().child(s)))) {
            return Map.of();
        }
        Element cib = cib(now);
        Outcome outcome = ConfigurationChangeRules.apply(now.state(), cib, request);
        Element edited = outcome instanceof Outcome.Changed changed ? changed.cib() : cib;
        if (outcome instanceof Outcome.Refused
                || (secrets.all().isEmpty() && edited.child("configuration").equals(cib.child("configuration")))) {
            return Map.of();
        }
        EvaluationTime time = now.state().evaluationTime(now.time());
        Configuration before = Configuration.of(cib, time);
        Configuration after = Configuration.of(edited, time);
        List<NodeRecord> online = now.view().members().keySet().stream()
                .map(now.state()::node)
                .filter(NodeRecord::online)
                .toList();
        Map<NodeId, String> directories = new TreeMap<>();
        Function<NodeRecord, String> released =
                node -> directories.computeIfAbsent(node.node(), key -> releasedDirectories(node, after));
        Map<NodeId, List<Question>> sheets = new TreeMap<>();
        after.resources().stream()
                .filter(resource -> !(resource instanceof Bundle)) // which is left alone
                .flatMap(resource -> resource.primitives())
                .filter(p -> !p.connection())
                .filter(p -> p.parametersVary()
                        || !after.sharesPrimitive(p.id(), before)
                        || !secrets.all().isEmpty())
                .forEach(p -> online.stream()
                        .filter(node -> p.fencing()
                                ? !now.state().isWorker(node.node())
                                : after.scopes().includes(p.id(), node.node()))
                        .filter(node -> AgentTemplate.covers(node.agents(), p.agent()))
                        .forEach(node -> question(p, node, before, after, online, released, secrets)
                                .filter(q -> q.active() || !DELETING.contains(request.operation()))
                                .filter(q -> mayRun(after, p, node) || concernsBannedNodes(p, q))
                                .ifPresent(q -> sheets.computeIfAbsent(node.node(), n -> new ArrayList<>())
                                        .add(q))));
        return sheets;
    }

    /** Such a node is probed for an address too, and it may have mounted the disk, as for a backup. */
    private static boolean concernsBannedNodes(Primitive primitive, Question question) {
        return ReservedAddresses.isAddressAgent(primitive.agent())
                || (MissingDependencies.isMount(primitive)
                        && !Objects.equals(
                                question.is().get("device"), question.was().get("device")));
    }

    /** Empty if the resource was there, with the agent and the parameters that it is to have on this node. */
    private static Optional<Question> question(
            Primitive primitive,
            NodeRecord node,
            Configuration before,
            Configuration after,
            List<NodeRecord> online,
            Function<NodeRecord, String> released,
            KeptSecrets secrets) {
        // No node has stored the change's secrets yet, so the question brings them.
        SortedMap<String, String> is = secrets.revealed(primitive.id(), parameters(primitive, node, after));
        Optional<SortedMap<String, String>> was = before.primitive(primitive.id())
                .filter(old -> old.agent().equals(primitive.agent()))
                .map(old -> parameters(old, node, before));
        return was.filter(is::equals).isPresent()
                ? Optional.empty()
                : Optional.of(new Question(
                        primitive.id(),
                        primitive.agent(),
                        is,
                        was.orElse(new TreeMap<>()),
                        was.isPresent()
                                && (secrets.all().containsKey(primitive.id())
                                        || wouldRestart(primitive, after, online)),
                        released.apply(node),
                        meta(primitive, node, after, online)));
    }

    /** Without what the node knows itself, because a request may be about thousands of resources. */
    private static SortedMap<String, String> meta(
            Primitive primitive, NodeRecord node, Configuration after, List<NodeRecord> online) {
        LocalOperations.Call call = new LocalOperations.Call(primitive.id(), "validate-all", 0, LIMIT, false);
        SortedMap<String, String> meta = new TreeMap<>(CallMeta.of(after, node.node(), call));
        meta.keySet().removeAll(Set.of("name", "interval", "timeout", "on_node", "on_node_uuid"));
        // No probe precedes the restart, so only the validation can find what the new parameters name on this node.
        if (!primitive.cloned() && node.certainlyInactive(primitive.id()) && wouldRestart(primitive, after, online)) {
            meta.put("active_elsewhere", "true");
        }
        if (!mayRun(after, primitive, node)) {
            meta.put("banned", "true");
        }
        return meta;
    }

    private static boolean wouldRestart(Primitive primitive, Configuration after, List<NodeRecord> online) {
        return primitive.managed()
                && !after.options().maintenance()
                && online.stream()
                        .map(node -> node.resources().get(primitive.id()))
                        .anyMatch(
                                record -> record != null && record.definition().isPresent());
    }

    /** Those of resources that are active on the node, and are deleted or changed. */
    private static String releasedDirectories(NodeRecord node, Configuration after) {
        return node.resources().entrySet().stream()
                .flatMap(record -> record.getValue().definition().stream()
                        .map(Definition::parameters)
                        .filter(running -> running.containsKey("directory"))
                        .filter(running -> after.primitive(record.getKey())
                                .filter(next -> parameters(next, node, after).equals(running))
                                .isEmpty()))
                .map(running -> running.get("directory"))
                .collect(Collectors.joining("\n"));
    }

    /** Rules may choose other values for each node, by attributes that may be what is changed. */
    private static SortedMap<String, String> parameters(Primitive primitive, NodeRecord node, Configuration in) {
        // The definition of a fence device has no parameters.
        return primitive.fencing()
                ? primitive.parameters()
                : node.configured(primitive, in, Instant.now()).parameters();
    }

    /** By the constraints that name nodes; rules may say something else tomorrow. */
    private static boolean mayRun(Configuration configuration, Primitive primitive, NodeRecord node) {
        Set<ResourceId> with = new TreeSet<>(Set.of(primitive.id()));
        for (var parent = primitive.parent(); parent.isPresent(); ) {
            with.add(parent.get());
            parent = configuration.resource(parent.get()).flatMap(r -> r.parent());
        }
        return configuration.locations().stream()
                .filter(l -> with.contains(l.resource()) && l.rules().isEmpty() && !l.promotedOnly())
                .filter(l -> l.score() <= Score.MINUS_INFINITY)
                .noneMatch(l -> l.node().equalsIgnoreCase(node.node().value()));
    }

    private CompletableFuture<Verdict> ask(Map<NodeId, List<Question>> sheets) {
        Map<NodeId, CompletableFuture<List<Finding>>> asked = new TreeMap<>();
        sheets.forEach((node, questions) -> asked.put(node, ask(node, new Sheet(questions, LIMIT))));
        CompletableFuture<Void> all = CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new));
        // Addresses and mounts differ between nodes, so every answer counts.
        boolean local = sheets.values().stream()
                .flatMap(List::stream)
                .anyMatch(q -> ReservedAddresses.isAddressAgent(q.agent()) || q.is().containsKey("directory"));
        return timer.completeAfter(
                        CompletableFuture.anyOf(all, local ? all : answered(sheets, asked.values())),
                        LIMIT.plus(WAY),
                        null)
                .thenApply(done -> verdict(sheets, asked));
    }

    /** A moment after some node has answered each question: agents are the same everywhere, and one node may hang. */
    private CompletableFuture<Void> answered(
            Map<NodeId, List<Question>> sheets, Collection<CompletableFuture<List<Finding>>> answers) {
        Set<ResourceId> open = new ConcurrentSkipListSet<>();
        sheets.values().forEach(questions -> questions.forEach(q -> open.add(q.resource())));
        CompletableFuture<Void> answered = new CompletableFuture<>();
        answers.forEach(answer -> answer.thenAccept(findings -> {
            findings.forEach(f -> open.remove(f.resource()));
            if (open.isEmpty()) {
                timer.limit(answered, WAY, () -> answered.complete(null));
            }
        }));
        return answered;
    }

    private CompletableFuture<List<Finding>> ask(NodeId node, Sheet sheet) {
        CompletableFuture<List<Finding>> answer = node.equals(self)
                ? local.check(sheet)
                : dispatch.ask(node, Dispatch.CHECK, ParameterCheck.encode(sheet), LIMIT.plus(WAY))
                        .thenApply(ParameterCheck::findings);
        return answer.exceptionally(e -> List.of());
    }

    private static Verdict verdict(
            Map<NodeId, List<Question>> sheets, Map<NodeId, CompletableFuture<List<Finding>>> answers) {
        Map<InvalidValue, List<String>> refusals = new TreeMap<>(Comparator.comparing(InvalidValue::message));
        Map<String, List<String>> warnings = new TreeMap<>();
        answers.forEach((node, findings) -> findings.getNow(List.of()).stream()
                .filter(f -> !f.silent())
                .forEach(f -> (f.refuses()
                                ? refusals.computeIfAbsent(invalid(f, sheets.get(node)), _ -> new ArrayList<>())
                                : warnings.computeIfAbsent(sentence(f), _ -> new ArrayList<>()))
                        .add(node.value())));
        return new Verdict(
                refusals.entrySet().stream()
                        .map(e -> new InvalidValue(
                                e.getKey().object(),
                                e.getKey().parameter(),
                                String.join(", ", e.getValue()) + ": "
                                        + e.getKey().message()))
                        .toList(),
                sentences(warnings),
                answers.values().stream()
                        .flatMap(findings -> findings.getNow(List.of()).stream())
                        .noneMatch(f -> f.rc() == Finding.FORBIDDEN),
                !refusals.isEmpty());
    }

    private static InvalidValue invalid(Finding finding, List<Question> questions) {
        String parameter = questions.stream()
                .filter(question -> question.resource().equals(finding.resource()))
                .findFirst()
                .map(question -> finding.parameterAmong(question.is().keySet()))
                .orElse("");
        return new InvalidValue(finding.resource().value(), parameter, sentence(finding));
    }

    private static String sentence(Finding finding) {
        String text = finding.text().isBlank() ? "validate-all returned " + finding.rc() : finding.text();
        return text.contains(finding.resource().value()) ? text : finding.resource() + ": " + text;
    }

    private static List<String> sentences(Map<String, List<String>> nodesByText) {
        return nodesByText.entrySet().stream()
                .map(e -> e.getValue().stream().collect(Collectors.joining(", ")) + ": " + e.getKey())
                .toList();
    }
}
