package org.systole.core.controller;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.request.Answer;
import org.systole.core.request.Rights;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.RenderedCib;

/** What operators ask of the coordinator: evaluated against the newest state, then put through the log. */
final class Requests {
    /** Exit codes of the field. */
    private static final int NO_SUCH_OBJECT = 105;

    static final int NOT_NOW = 102;
    private static final int EXISTS = 108;
    private static final int OUT_OF_DATE = 103;

    private final Knowledge known;
    private final AttributeChanges attributes;
    private final NodeChanges nodes;
    private final RenderedCib rendered = new RenderedCib();
    private final ConfigurationChangeQueue configuration;

    Requests(Knowledge known) {
        this.known = known;
        this.attributes = new AttributeChanges(known);
        this.nodes = new NodeChanges(known);
        this.configuration = new ConfigurationChangeQueue(known, rendered);
    }

    /** Looks after what waits. */
    void decide() {
        attributes.decide();
        nodes.decide();
        configuration.decide();
    }

    void asked(long ticket, Verb verb) {
        if (!known.coordinating() || !known.quorate()) {
            known.effect(NodeController.refuse(
                    ticket,
                    NOT_NOW,
                    known.self() + " is not the coordinator of a cluster with quorum; present: " + known.present()));
        } else if (verb instanceof Verb.OnBehalf v) {
            onBehalf(ticket, v);
        } else if (verb instanceof Verb.ChangeConfiguration v) {
            configuration.add(ticket, v, Optional.empty());
        } else if (verb instanceof Verb.SetTransientAttribute v) {
            attributes.asked(ticket, v);
        } else if (verb instanceof Verb.CleanUp v) {
            cleanUp(ticket, v);
        } else if (verb instanceof Verb.Fail v) {
            fail(ticket, v);
        } else if (verb instanceof Verb.Fence v) {
            fence(ticket, v);
        } else if (verb instanceof Verb.ConfirmDown v) {
            put(ticket, new Entry.ConfirmDown(v.node(), v.origin(), known.at()), v.node() + " is confirmed to be down");
        } else if (verb instanceof Verb.ReleaseBrake v) {
            put(
                    ticket,
                    new Entry.ReleaseBrake(v.origin(), v.reason(), known.at()),
                    "the circuit breaker is reset; fencing resumes");
        } else if (verb instanceof Verb.ForgetFencings v) {
            put(
                    ticket,
                    new Entry.ForgetFencings(v.node(), known.at()),
                    "cleared the fencing history of "
                            + v.node().map(NodeId::value).orElse("all nodes"));
        } else if (verb instanceof Verb.ChangeTicket v) {
            ticket(ticket, v);
        } else if (verb instanceof Verb.KeepSecret v) {
            secret(ticket, v);
        } else if (verb instanceof Verb.KeepUser v) {
            user(ticket, v);
        } else if (verb instanceof Verb.AddNode v) {
            nodes.add(ticket, v);
        } else if (verb instanceof Verb.RemoveNode v) {
            nodes.remove(ticket, v);
        } else if (verb instanceof Verb.ChangeNodes v) {
            nodes.change(ticket, v);
        } else if (verb instanceof Verb.ProveDevices) {
            put(ticket, new Entry.ProveDevices(known.at()), "all nodes are checking their fence devices");
        } else if (verb instanceof Verb.Drain v) {
            put(
                    ticket,
                    new Entry.SetAttribute(
                            v.node(), NodeRecord.SHUTDOWN, Optional.of(String.valueOf(known.at())), known.at()),
                    v.node() + " is being drained");
        }
    }

    /** Judged by the newest state: the node that was asked may not have known that a right is gone. */
    private void onBehalf(long ticket, Verb.OnBehalf v) {
        if (v.verb() instanceof Verb.ChangeConfiguration change) {
            configuration.add(ticket, change, Optional.of(v.caller()));
            return;
        }
        Optional<Answer.Refused> no =
                Rights.of(v.caller(), rendered.of(known.state, true)).refusal(v.verb());
        no.ifPresentOrElse(refused -> known.effect(new Effect.Reply(ticket, refused)), () -> asked(ticket, v.verb()));
    }

    private void ticket(long ticket, Verb.ChangeTicket v) {
        if (known.state.level() >= LogLevel.TICKETS) {
            put(ticket, new Entry.Ticket(v.change(), known.at()), v.change().sentence());
        } else {
            known.effect(NodeController.refuse(
                    ticket,
                    NOT_NOW,
                    "a node runs an earlier version that does not support tickets; update all nodes first"));
        }
    }

    private void secret(long ticket, Verb.KeepSecret v) {
        if (known.state.level() >= LogLevel.SECRETS) {
            put(
                    ticket,
                    new Entry.Secret(v.resource(), v.name(), v.value(), known.at()),
                    "secret " + v.name() + " of " + v.resource()
                            + (v.value().isPresent() ? " is stored on" : " is deleted from") + " all nodes");
        } else {
            known.effect(NodeController.refuse(
                    ticket,
                    NOT_NOW,
                    "a node runs an earlier version that does not support secrets; update all nodes first"));
        }
    }

    /** What the verb leaves out stays as it is. */
    private void user(long ticket, Verb.KeepUser v) {
        Optional<ClusterUsers.User> before = known.state.users().user(v.name());
        boolean isNew = v.role().isPresent() && v.digest().isPresent();
        if (known.state.level() < LogLevel.USERS) {
            known.effect(NodeController.refuse(
                    ticket,
                    NOT_NOW,
                    "a node runs an earlier version that does not support users; update all nodes first"));
        } else if (before.isPresent() == isNew) {
            known.effect(NodeController.refuse(
                    ticket,
                    isNew ? EXISTS : NO_SUCH_OBJECT,
                    isNew ? "user " + v.name() + " already exists" : "there is no user " + v.name()));
        } else {
            boolean stays = v.role().isPresent() || v.digest().isPresent();
            Optional<ClusterUsers.User> after = stays
                    ? Optional.of(new ClusterUsers.User(
                            v.role()
                                    .or(() -> before.map(ClusterUsers.User::role))
                                    .orElseThrow(),
                            v.digest()
                                    .or(() -> before.map(ClusterUsers.User::digest))
                                    .orElseThrow()))
                    : Optional.empty();
            put(
                    ticket,
                    new Entry.User(v.name(), after, known.at()),
                    "user " + v.name() + (stays ? " is stored on" : " is deleted from") + " all nodes"
                            + after.map(u -> ", with role " + u.role().word()
                                            + (v.digest().isPresent() ? " and the given password" : ""))
                                    .orElse(""));
        }
    }

    private void fence(long ticket, Verb.Fence v) {
        Optional<String> refusal = Unfencing.refusal(known, v.node(), v.how());
        if (refusal.isPresent()) {
            known.effect(NodeController.refuse(ticket, NOT_NOW, refusal.get()));
            return;
        }
        boolean merged = known.state.fencing().demand(v.node()).isPresent();
        String brake = known.state
                .fencing()
                .held(v.node(), known.state.nodes().values(), known.at())
                .map(b -> "; but " + b)
                .orElse("");
        put(
                ticket,
                new Entry.FenceRequest(v.node(), v.how(), v.origin(), v.reason(), known.at(), v.delay()),
                v.node() + (merged ? " already has a fencing request; the requests were merged" : " will be fenced")
                        + " (" + v.how() + ")" + brake);
    }

    private void cleanUp(long ticket, Verb.CleanUp v) {
        boolean exists = known.state.facts().of(v.resource()).isPresent()
                || known.state.nodes().values().stream()
                        .anyMatch(n -> n.resources().containsKey(v.resource()));
        if (exists) {
            // The log keeps the order, so the answer to the last entry covers these.
            numberedInstances(v.resource())
                    .forEach(instance -> known.submit(new Entry.CleanUp(instance, v.node(), known.at()), s -> {}));
            put(
                    ticket,
                    new Entry.CleanUp(v.resource(), v.node(), known.at()),
                    "cleared the failures of " + v.resource()
                            + v.node().map(NodeId::value).map(n -> " on " + n).orElse(""));
        } else {
            known.effect(NodeController.refuse(ticket, NO_SUCH_OBJECT, "there is no resource " + v.resource()));
        }
    }

    /** Each instance of a globally unique clone has a history of its own, such as {@code web:1}. */
    private List<ResourceId> numberedInstances(ResourceId primitive) {
        return known.state.nodes().values().stream()
                .flatMap(node -> node.resources().keySet().stream())
                .filter(id -> id.value().startsWith(primitive + ":"))
                .distinct()
                .toList();
    }

    private void fail(long ticket, Verb.Fail v) {
        FailureReport.of(known.state, v, known.at())
                .ifPresentOrElse(
                        entry -> put(ticket, entry, v.resource() + " is marked as failed on " + v.node()),
                        () -> known.effect(NodeController.refuse(
                                ticket, NO_SUCH_OBJECT, v.resource() + " is not active on " + v.node())));
    }

    private void put(long ticket, Entry entry, String sentence) {
        known.submit(entry, s -> known.effect(new Effect.Reply(ticket, answer(s, sentence))));
    }

    static Answer answer(Event.Submission submission, String sentence) {
        return switch (submission.how()) {
            case ACCEPTED -> new Answer.Done(sentence);
            case REFUSED -> new Answer.Refused(OUT_OF_DATE, submission.text());
            case UNKNOWN -> new Answer.Unknown(submission.text());
        };
    }
}
