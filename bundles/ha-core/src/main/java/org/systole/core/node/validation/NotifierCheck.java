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
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.view.Alert;
import org.systole.core.alert.LocalNotifiers;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.request.InvalidValue;

/**
 * Asks a notifier which parameters it declares, and what it finds wrong with alerts. A coordinator may lack the
 * notifier, and then asks the other nodes. What nobody answers within the limit is done without.
 */
final class NotifierCheck {
    private final LocalNotifiers local;
    private final Dispatch dispatch;
    private final NodeTimer timer;
    private final Executor threads;

    NotifierCheck(LocalNotifiers local, Dispatch dispatch, NodeTimer timer, Executor threads) {
        this.timer = timer;
        this.local = local;
        this.dispatch = dispatch;
        this.threads = threads;
    }

    /** Never fails. */
    CompletableFuture<List<Parameter>> parameters(String type, Collection<NodeId> others) {
        return ask(type, type.getBytes(StandardCharsets.UTF_8), others, NotifierCheck::decode);
    }

    /** For alerts of this type, whose secrets are revealed. Never fails. */
    CompletableFuture<List<InvalidValue>> faults(String type, List<Alert> alerts, Collection<NodeId> others) {
        List<Element> recipients = alerts.stream()
                .flatMap(alert -> alert.recipients().stream().map(recipient -> encode(alert, recipient)))
                .toList();
        if (recipients.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        byte[] question =
                ParameterCheck.bytes(Element.of("validate", "type", type).withChildren(recipients));
        return ask(
                type,
                question,
                others,
                answer -> ParameterCheck.parse(answer)
                        .children("fault")
                        .map(f -> new InvalidValue(f.id(), f.attribute("parameter", ""), f.attribute("text", "")))
                        .toList());
    }

    private static Element encode(Alert alert, Alert.Recipient recipient) {
        return Element.of("recipient", "id", alert.id(), "value", recipient.value())
                .withChildren(recipient.parameters().entrySet().stream()
                        .map(p -> Element.of("parameter", "name", p.getKey(), "value", p.getValue()))
                        .toList());
    }

    /** The first answer that is not empty. */
    private <T> CompletableFuture<List<T>> ask(
            String type, byte[] question, Collection<NodeId> others, Function<byte[], List<T>> decoder) {
        Stream<CompletableFuture<byte[]>> asked = local.types().contains(type)
                ? Stream.of(answer(question))
                : others.stream().map(node -> dispatch.ask(node, Dispatch.NOTIFIER, question, ChangeCheck.LIMIT));
        CompletableFuture<List<T>> first = new CompletableFuture<>();
        var _ = CompletableFuture.allOf(asked.map(answer ->
                                answer.thenApply(decoder).thenApply(found -> !found.isEmpty() && first.complete(found)))
                        .toArray(CompletableFuture[]::new))
                .whenComplete((done, failure) -> first.complete(List.of()));
        return timer.completeAfter(first, ChangeCheck.LIMIT, List.of());
    }

    /** The question is a type, or a {@code <validate>}, which 0.3.0 takes for a type that it lacks. */
    CompletableFuture<byte[]> answer(byte[] question) {
        String text = new String(question, StandardCharsets.UTF_8);
        return CompletableFuture.supplyAsync(
                () -> text.startsWith("<validate ")
                        ? validate(ParameterCheck.parse(question))
                        : encode(local.parameters(text)),
                threads);
    }

    private byte[] validate(Element question) {
        long end = timer.nanoTime() + ChangeCheck.LIMIT.toNanos();
        List<Element> faults = new ArrayList<>();
        for (Element recipient : question.children()) {
            Duration left = Duration.ofNanos(end - timer.nanoTime());
            if (!left.isPositive()) {
                break;
            }
            Map<String, String> parameters = new TreeMap<>();
            recipient.children().forEach(p -> parameters.put(p.attribute("name", ""), p.attribute("value", "")));
            String type = question.attribute("type", "");
            local.validate(recipient.id(), type, recipient.attribute("value", ""), parameters, left)
                    .map(f -> Element.of("fault", "id", f.object(), "parameter", f.parameter(), "text", f.message()))
                    .ifPresent(faults::add);
        }
        return ParameterCheck.bytes(Element.of("faults").withChildren(faults));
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
