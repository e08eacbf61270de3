package org.systole.core.controller;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.change.Outcome;
import org.systole.core.controller.event.ConfigurationChangeRules;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.fencing.WorkerUnfencing;
import org.systole.core.model.Position;
import org.systole.core.request.Answer;
import org.systole.core.request.Caller;
import org.systole.core.request.Rights;
import org.systole.core.request.Verb;
import org.systole.core.state.Entry;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.codec.RenderedCib;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.secret.SecretReferences;

/**
 * Evaluates and commits configuration changes one at a time, in the order of arrival. A change is logged as a patch to
 * one version, so of several that were evaluated together only the first would apply.
 */
final class ConfigurationChangeQueue {
    /** Other entries, such as a new node, also change the configuration and can invalidate a patch. */
    private static final int ATTEMPTS = 5;

    private static final long NO_TERM = -1;

    private final Knowledge known;
    private final RenderedCib rendered;
    private final Deque<Change> waiting = new ArrayDeque<>();

    /** The term of the change in flight. One of an earlier term does not block the queue. */
    private long busyTerm = NO_TERM;

    private record Change(long ticket, Verb.ChangeConfiguration verb, Optional<Caller> caller, int attempt) {}

    ConfigurationChangeQueue(Knowledge known, RenderedCib rendered) {
        this.known = known;
        this.rendered = rendered;
    }

    /** Queues a change. The caller is empty for administrators, whose rights need no check. */
    void add(long ticket, Verb.ChangeConfiguration verb, Optional<Caller> caller) {
        waiting.add(new Change(ticket, verb, caller, 1));
        decide();
    }

    /** Submits the next change if none is in flight. A former coordinator refuses all, so that clients retry. */
    void decide() {
        while (!waiting.isEmpty()) {
            if (!known.coordinating() || !known.quorate()) {
                known.effect(NodeController.refuse(
                        waiting.remove().ticket(), Requests.NOT_NOW, known.self() + " is no longer the coordinator"));
            } else if (busyTerm == known.leadership.term()) {
                return;
            } else {
                evaluate(waiting.remove());
            }
        }
    }

    private void evaluate(Change change) {
        Element before = rendered.of(known.state, true);
        Optional<Answer.Refused> forbidden =
                change.caller().flatMap(caller -> Rights.of(caller, before).refusal(change.verb()));
        if (forbidden.isPresent()) {
            known.effect(new Effect.Reply(change.ticket(), forbidden.get()));
            return;
        }
        Outcome outcome = ConfigurationChangeRules.apply(
                known.state, before, change.verb().request());
        if (outcome instanceof Outcome.Refused refused) {
            known.effect(NodeController.refuse(change.ticket(), refused.exitCode(), refused.sentence()));
        } else {
            submit(change, outcome instanceof Outcome.Changed changed ? changed.cib() : before, outcome.sentence());
        }
    }

    private void submit(Change change, Element edited, String summary) {
        Element base = known.state.configurationDocument();
        CibRequest request = change.verb().request();
        Element patch = ConfigurationPatch.of(known.state, edited);
        long term = known.leadership.term();
        KeptSecrets secrets = SecretReferences.withRenamed(
                known.state, edited.childOrEmpty("configuration"), change.verb().secrets());
        boolean onlySecrets =
                !secrets.all().isEmpty() && base.child("configuration").equals(edited.child("configuration"));
        String sentence = onlySecrets ? "the new secret is stored in the cluster" : summary;
        Entry entry =
                new Entry.Configure(patch, request.user(), request.client(), request.reason(), known.at(), secrets);
        Optional<String> refusal = WorkerUnfencing.refusal(
                known.state,
                () -> Applier.apply(known.state, new Position(term, 1), entry).state());
        if (refusal.isPresent()) {
            known.effect(NodeController.refuse(change.ticket(), Outcome.INVALID, refusal.get()));
            return;
        }
        busyTerm = term;
        known.submit(entry, s -> {
            busyTerm = busyTerm == term ? NO_TERM : busyTerm;
            boolean outdated = s.how() == How.REFUSED
                    && !known.state.configurationDocument().equals(base);
            if (outdated && change.attempt() < ATTEMPTS) {
                waiting.addFirst(new Change(change.ticket(), change.verb(), change.caller(), change.attempt() + 1));
            } else {
                known.effect(new Effect.Reply(change.ticket(), Requests.answer(s, sentence)));
            }
        });
    }
}
