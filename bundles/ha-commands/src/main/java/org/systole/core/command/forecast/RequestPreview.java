package org.systole.core.command.forecast;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.cib.Element;
import org.systole.cib.change.NodeRetention;
import org.systole.cib.change.Outcome;
import org.systole.cib.verify.Secrets;
import org.systole.cib.verify.Verifier;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.CommandEffect;
import org.systole.core.command.session.Refusal;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.model.SharedFileReport;
import org.systole.core.plugin.PluginSet;
import org.systole.core.request.Verb;
import org.systole.core.state.FileUpdate;

/**
 * How a dry run presents a request.
 *
 * @param scenario what to forecast; empty for a request that affects no resource
 * @param effect what the request itself changes, without secrets and versions
 */
record RequestPreview(String sentence, Optional<Scenario> scenario, List<String> effect) {
    private RequestPreview(String sentence, Optional<Scenario> scenario) {
        this(sentence, scenario, List.of(sentence));
    }

    static RequestPreview of(Element cib, Verb verb) throws Refusal {
        return switch (verb) {
            case Verb.OnBehalf request -> of(cib, request.verb());
            case Verb.ChangeConfiguration request -> configuration(cib, request);
            case Verb.SetTransientAttribute request ->
                forecast(
                        verb,
                        "Node " + request.node() + " would "
                                + request.value()
                                        .map(value ->
                                                "have " + request.name() + "=" + Secrets.shown(request.name(), value))
                                        .orElse("lose " + request.name())
                                + " until it reboots.");
            case Verb.CleanUp request ->
                forecast(
                        verb,
                        "The recorded state of " + request.resource()
                                + request.node().map(node -> " on " + node).orElse(" on all nodes")
                                + " would be cleared, and it would be probed again. This forecast assumes"
                                + " that the probes find what is running now.");
            case Verb.Fail request ->
                forecast(verb, request.resource() + " would be marked as failed on " + request.node() + ".");
            case Verb.Restart request ->
                forecast(
                        verb,
                        request.resource() + " would be restarted"
                                + request.node().map(node -> " on " + node).orElse("") + ".");
            case Verb.Fence request -> forecast(verb, fencing(request));
            case Verb.ConfirmDown request ->
                forecast(verb, "Node " + request.node() + " would be marked as safely down.");
            case Verb.ReleaseBrake _ ->
                forecast(verb, "Nodes whose fencing is blocked by the circuit breaker would be fenced.");
            case Verb.ChangeTicket request ->
                forecast(verb, "Then " + request.change().sentence() + ".");
            case Verb.KeepSecret request ->
                forecast(verb, everyNode(request.value().isPresent(), request) + ".");
            case Verb.Drain request ->
                forecast(
                        verb,
                        "Node " + request.node() + " would stop all its managed resources and leave the cluster.");
            case Verb.RemoveNode request -> forecast(verb, request.node() + " would be removed from the cluster.");
            case Verb.ChangeNodes request ->
                forecast(verb, "Then " + request.change().sentence() + ".");
            case Verb.ForgetFencings _ ->
                text("Completed fencing history would be cleared; no resource would be affected.");
            case Verb.ProveDevices _ -> text("Every node would check its fence devices without switching anything.");
            case Verb.CheckTargets _ ->
                text("Each node would validate the resources that it may take over, without starting any.");
            case Verb.KeepUser request ->
                text(everyNode(request.role().isPresent() || request.digest().isPresent(), request)
                        + request.role()
                                .map(role -> " with the role " + role.word())
                                .orElse("")
                        + "; no resource would be affected.");
            case Verb.StoreFile request -> storing(request);
            case Verb.ChangePlugin request ->
                text("Every node would "
                        + request.set().describe("activate ", "remove ", PluginSet.MAX_FILES)
                        + ", one node at a time.");
            case Verb.TakeAttribute _, Verb.UpdateLogin _, Verb.AddNode _ ->
                throw new Refusal(ExitCode.UNIMPLEMENTED, "Nothing was changed: this request has no dry run.");
        };
    }

    private static RequestPreview forecast(Verb verb, String sentence) {
        return new RequestPreview(sentence, Optional.of(Scenario.NOTHING.with(verb)));
    }

    private static RequestPreview text(String sentence) {
        return new RequestPreview(sentence, Optional.empty());
    }

    private static RequestPreview storing(Verb.StoreFile request) {
        FileUpdate update = request.update();
        String sentence = "The cluster would store this version of " + update.file() + ", and give it to the nodes.";
        return new RequestPreview(
                sentence,
                Optional.of(Scenario.NOTHING.with(request))
                        .filter(_ -> !update.restarted().isEmpty()),
                List.of(sentence, SharedFileReport.version(update.content())));
    }

    private static String everyNode(boolean stores, Verb request) {
        return "Every node would " + (stores ? "store" : "delete") + " the " + request;
    }

    private static String fencing(Verb.Fence request) {
        return request.how().equals("on")
                ? "The devices of node " + request.node()
                        + " would unfence it, unless the coordinator finds that it may still run resources."
                : "Node " + request.node() + " would be fenced (" + request.how()
                        + "); its resources would be lost there.";
    }

    private static RequestPreview configuration(Element cib, Verb.ChangeConfiguration change) throws Refusal {
        Outcome outcome =
                new NodeRetention(cib, change.request(), NodeRetention.membersIn(cib)).apply(Verifier.witnessesIn(cib));
        if (outcome instanceof Outcome.Refused refused) {
            throw new Refusal(ExitCode.of(refused.exitCode()).orElse(ExitCode.ERROR), refused.sentence());
        }
        Element edited = outcome instanceof Outcome.Changed changed ? changed.cib() : cib;
        String sentence = outcome instanceof Outcome.Changed
                ? "The configuration would change: " + outcome.sentence() + "."
                : change.secrets().all().isEmpty()
                        ? "Nothing would change: " + outcome.sentence() + "."
                        : "The new secret would be stored; the configuration would stay the same.";
        List<String> effect = new ArrayList<>(CommandEffect.of(cib, edited));
        change.secrets().keys().forEach(key -> effect.add("secret " + key.name() + " of " + key.owner()));
        return new RequestPreview(
                sentence, Optional.of(Scenario.of(edited.childOrEmpty("configuration"), change.secrets())), effect);
    }
}
