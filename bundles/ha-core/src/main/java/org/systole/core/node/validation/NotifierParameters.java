package org.systole.core.node.validation;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeTimer;

/** Looks up the parameters that notifiers declare. A coordinator may lack a notifier, and then asks the other nodes. */
final class NotifierParameters {
    private final Function<String, List<Parameter>> local;
    private final Dispatch dispatch;
    private final NodeTimer timer;
    private final Executor threads;

    /** @param local empty for a type that this node lacks; may block */
    NotifierParameters(Function<String, List<Parameter>> local, Dispatch dispatch, NodeTimer timer, Executor threads) {
        this.timer = timer;
        this.local = local;
        this.dispatch = dispatch;
        this.threads = threads;
    }

    /** The parameters by type; none for a type that no node describes within the limit. Never fails. */
    CompletableFuture<Function<String, List<Parameter>>> of(
            Collection<String> types, Collection<NodeId> others, Duration limit) {
        Map<String, CompletableFuture<List<Parameter>>> asked = new TreeMap<>();
        for (String type : types) {
            List<Parameter> own = local.apply(type);
            asked.put(type, own.isEmpty() ? ask(type, others, limit) : CompletableFuture.completedFuture(own));
        }
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenApply(done ->
                        type -> asked.containsKey(type) ? asked.get(type).join() : List.of());
    }

    private CompletableFuture<List<Parameter>> ask(String type, Collection<NodeId> nodes, Duration limit) {
        CompletableFuture<List<Parameter>> first = new CompletableFuture<>();
        List<CompletableFuture<Boolean>> answers = new ArrayList<>();
        for (NodeId node : nodes) {
            answers.add(dispatch.ask(node, Dispatch.NOTIFIER, type.getBytes(StandardCharsets.UTF_8), limit)
                    .thenApply(NotifierParameters::decode)
                    .thenApply(parameters -> !parameters.isEmpty() && first.complete(parameters)));
        }
        var _ = CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .whenComplete((done, failure) -> first.complete(List.of()));
        return timer.completeAfter(first, limit, List.of());
    }

    /** Answers the question of a coordinator. */
    CompletableFuture<byte[]> answer(byte[] type) {
        return CompletableFuture.supplyAsync(
                () -> encode(local.apply(new String(type, StandardCharsets.UTF_8))), threads);
    }

    /** A check needs to know only whether a parameter has a default, whose value may be secret. */
    static byte[] encode(List<Parameter> parameters) {
        return ParameterCheck.bytes(Element.of("parameters")
                .withChildren(parameters.stream()
                        .map(p -> Element.of("parameter", "name", p.name())
                                .with(
                                        "required",
                                        String.valueOf(
                                                p.required() && p.defaultValue().isBlank()))
                                .with("description", p.description().replaceAll("\\p{Cntrl}", " ")))
                        .toList()));
    }

    private static List<Parameter> decode(byte[] bytes) {
        return ParameterCheck.parse(bytes)
                .children("parameter")
                .map(p -> new Parameter(
                        p.attribute("name", ""),
                        Boolean.parseBoolean(p.attribute("required", "")),
                        false,
                        "",
                        p.attribute("description", "")))
                .toList();
    }
}
