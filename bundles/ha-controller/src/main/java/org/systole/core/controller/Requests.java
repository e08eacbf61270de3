package org.systole.core.controller;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.fencing.FencingAttempts;
import org.systole.core.controller.fencing.FencingReadiness;
import org.systole.core.controller.fencing.ManualUnfencingGuard;
import org.systole.core.controller.local.FailureReport;
import org.systole.core.model.Incarnation;
import org.systole.core.request.Answer;
import org.systole.core.request.Rights;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.Entry;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.codec.RenderedCib;
import org.systole.core.state.machine.RequestedRestarts;

/** What operators ask of the coordinator: evaluated against the newest state, then put through the log. */
public final class Requests {
    /** Exit codes of the field. */
    static final int NO_SUCH_OBJECT = 105;

    static final int NOT_NOW = 102;
    static final int UNSAFE = 107;
    private static final int EXISTS = 108;
    static final int OUT_OF_DATE = 103;
    private static final String CONFIRMED = " is confirmed to be down";
    private static final int INTERNAL_ERROR = 70;

    private final Knowledge known;
    private final AttributeChanges attributes;
    private final NodeChanges nodes;
    private final PluginRollouts plugins;
    private final TargetCheckRequests targetChecks;
    private final RenderedCib rendered = new RenderedCib();
    private final ConfigurationChangeQueue configuration;

    public Requests(Knowledge known) {
        this.known = known;
        this.attributes = new AttributeChanges(known);
        this.nodes = new NodeChanges(known);
        this.plugins = new PluginRollouts(known);
        this.targetChecks = new TargetCheckRequests(known);
        this.configuration = new ConfigurationChangeQueue(known, rendered);
    }

    /** Looks after what waits. */
    void decide() {
        attributes.decide();
        nodes.decide();
        plugins.decide();
        configuration.decide();
    }

    public void asked(long ticket, Verb verb) {
        if (!known.coordinating() || !known.quorate()) {
            known.effect(NodeController.refuse(
                    ticket,
                    NOT_NOW,
                    known.self() + " is not the coordinator of a cluster with quorum; present: " + known.present()));
            return;
        }
        verb.accept(new Handlers(ticket)).run();
    }

    /** Selects the handler of a request. Each handler must reply to the ticket, at once or later. */
    private final class Handlers implements Verb.Visitor<Runnable> {
        private final long ticket;

        Handlers(long ticket) {
            this.ticket = ticket;
        }

        @Override
        public Runnable changeConfiguration(Verb.ChangeConfiguration v) {
            return () -> configuration.add(ticket, v, Optional.empty());
        }

        @Override
        public Runnable setTransientAttribute(Verb.SetTransientAttribute v) {
            return () -> attributes.asked(ticket, v);
        }

        /** The receiving node handles it and never forwards it. */
        @Override
        public Runnable takeAttribute(Verb.TakeAttribute v) {
            return () -> known.effect(NodeController.refuse(
                    ticket,
                    INTERNAL_ERROR,
                    "internal error: the coordinator received a request that only the local node can handle"));
        }

        @Override
        public Runnable cleanUp(Verb.CleanUp v) {
            return () -> Requests.this.cleanUp(ticket, v);
        }

        @Override
        public Runnable fail(Verb.Fail v) {
            return () -> Requests.this.fail(ticket, v);
        }

        @Override
        public Runnable restart(Verb.Restart v) {
            return () -> Requests.this.restart(ticket, v);
        }

        @Override
        public Runnable fence(Verb.Fence v) {
            return () -> Requests.this.fence(ticket, v);
        }

        @Override
        public Runnable confirmDown(Verb.ConfirmDown v) {
            return () -> Requests.this.confirmDown(ticket, v);
        }

        @Override
        public Runnable releaseBrake(Verb.ReleaseBrake v) {
            return () -> put(
                    ticket,
                    new Entry.ReleaseBrake(v.origin(), v.reason(), known.at()),
                    "the circuit breaker is reset; fencing resumes");
        }

        @Override
        public Runnable forgetFencings(Verb.ForgetFencings v) {
            return () -> put(
                    ticket,
                    new Entry.ForgetFencings(v.node(), known.at()),
                    "cleared the fencing history of "
                            + v.node().map(NodeId::value).orElse("all nodes"));
        }

        @Override
        public Runnable proveDevices(Verb.ProveDevices v) {
            return () -> put(ticket, new Entry.ProveDevices(known.at()), "all nodes are checking their fence devices");
        }

        @Override
        public Runnable checkTargets(Verb.CheckTargets request) {
            return () -> targetChecks.submit(ticket, request);
        }

        @Override
        public Runnable changeTicket(Verb.ChangeTicket v) {
            return () -> put(
                    ticket, new Entry.Ticket(v.change(), known.at()), v.change().sentence());
        }

        @Override
        public Runnable keepSecret(Verb.KeepSecret v) {
            return () -> secret(ticket, v);
        }

        @Override
        public Runnable updateLogin(Verb.UpdateLogin request) {
            return () -> put(ticket, new Entry.Login(request.update(), known.at()), "the account is updated");
        }

        @Override
        public Runnable storeFile(Verb.StoreFile v) {
            return () -> known.state
                    .files()
                    .refusal(v.update())
                    .ifPresentOrElse(
                            reason -> known.effect(NodeController.refuse(ticket, OUT_OF_DATE, reason)),
                            () -> put(
                                    ticket,
                                    new Entry.StoreFile(v.update(), v.origin(), known.at()),
                                    v.update().file() + " is stored in the cluster"));
        }

        @Override
        public Runnable keepUser(Verb.KeepUser v) {
            return () -> user(ticket, v);
        }

        @Override
        public Runnable changePlugin(Verb.ChangePlugin v) {
            return () -> plugins.start(ticket, v);
        }

        @Override
        public Runnable drain(Verb.Drain v) {
            return () -> put(
                    ticket,
                    new Entry.SetAttribute(
                            v.node(), NodeRecord.SHUTDOWN, Optional.of(String.valueOf(known.at())), known.at()),
                    v.node() + " is being drained");
        }

        @Override
        public Runnable addNode(Verb.AddNode v) {
            return () -> nodes.add(ticket, v);
        }

        @Override
        public Runnable removeNode(Verb.RemoveNode v) {
            return () -> nodes.remove(ticket, v);
        }

        @Override
        public Runnable changeNodes(Verb.ChangeNodes v) {
            return () -> nodes.change(ticket, v);
        }

        @Override
        public Runnable onBehalf(Verb.OnBehalf v) {
            return () -> Requests.this.onBehalf(ticket, v);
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

    private void secret(long ticket, Verb.KeepSecret v) {
        put(
                ticket,
                new Entry.Secret(v.resource(), v.name(), v.value(), known.at()),
                "secret " + v.name() + " of " + v.resource()
                        + (v.value().isPresent() ? " is stored in" : " is deleted from") + " the cluster");
    }

    /** What the verb leaves out stays as it is. */
    private void user(long ticket, Verb.KeepUser v) {
        Optional<ClusterUsers.User> before = known.state.users().user(v.name());
        boolean isNew = v.role().isPresent() && v.digest().isPresent();
        if (before.isPresent() == isNew) {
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
                    "user " + v.name() + (stays ? " is stored in" : " is deleted from") + " the cluster"
                            + after.map(u -> ", with role " + u.role().word()
                                            + (v.digest().isPresent() ? " and the given password" : ""))
                                    .orElse(""));
        }
    }

    /** Another boot or machine under the same name says nothing about the one that is recorded. */
    private void confirmDown(long ticket, Verb.ConfirmDown v) {
        Incarnation heard = known.view.members().get(v.node());
        if (heard != null
                && known.state
                        .node(v.node())
                        .incarnation()
                        .filter(heard::sameBoot)
                        .isPresent()) {
            known.effect(NodeController.refuse(
                    ticket,
                    OUT_OF_DATE,
                    v.node() + " cannot be confirmed down, because it is still communicating with the cluster and"
                            + " may run resources; switch it off first"));
        } else if (known.state.node(v.node()).online()) {
            loseAndConfirm(ticket, v);
        } else {
            put(ticket, new Entry.ConfirmDown(v.node(), v.origin(), known.at()), v.node() + CONFIRMED);
        }
    }

    /** During {@code initdead} or maintenance, an absent member has not been declared lost yet. */
    private void loseAndConfirm(long ticket, Verb.ConfirmDown v) {
        String why = "is off according to " + v.origin();
        Optional<Incarnation> incarnation = known.state.node(v.node()).incarnation();
        known.submit(new Entry.Lost(known.leadership.term(), v.node(), incarnation, why, known.at()), lost -> {
            if (lost.how() == Event.Submission.How.ACCEPTED
                    && known.state.node(v.node()).life() != Life.DOWN) {
                put(ticket, new Entry.ConfirmDown(v.node(), v.origin(), known.at()), v.node() + CONFIRMED);
            } else {
                known.effect(new Effect.Reply(ticket, answer(lost, v.node() + CONFIRMED)));
            }
        });
    }

    private void fence(long ticket, Verb.Fence v) {
        Optional<String> refusal = new ManualUnfencingGuard(known).refusal(v);
        if (refusal.isPresent()) {
            known.effect(NodeController.refuse(ticket, NOT_NOW, refusal.get()));
            return;
        }
        Optional<String> futile = whyCannotSwitchOff(v).or(() -> whyCannotFenceMember(v));
        if (futile.isPresent()) {
            known.effect(NodeController.refuse(ticket, UNSAFE, futile.get()));
            return;
        }
        boolean merged = known.state.fencing().demand(v.node()).isPresent();
        put(
                ticket,
                new Entry.FenceRequest(v.node(), v.how(), v.origin(), v.reason(), known.at(), v.delay()),
                v.node() + (merged ? " already has a fencing request; the requests were merged" : " will be fenced")
                        + " (" + v.how() + ")");
    }

    /** The request would only make the member unclean, and no resource is managed there until it is fenced. */
    private Optional<String> whyCannotFenceMember(Verb.Fence v) {
        boolean cutsMember = !v.how().equals(FencingOrder.ON)
                && known.state.fencingEnabled()
                && known.state.nodes().containsKey(v.node())
                && known.state.node(v.node()).online()
                && !known.state.node(v.node()).witness()
                && known.view.members().containsKey(v.node());
        return cutsMember
                ? new FencingAttempts(known.fencingMethods(), known.view, known.self()).lastingObstacle(v.node())
                : Optional.empty();
    }

    /** SBD and watchdogs cannot fence a node that is down, so the request would never be fulfilled. */
    private Optional<String> whyCannotSwitchOff(Verb.Fence v) {
        if (!v.how().equals(FencingOrder.OFF)
                || !known.state.nodes().containsKey(v.node())
                || !known.state.node(v.node()).isDownAndIdle()) {
            return Optional.empty();
        }
        return new FencingReadiness(known.fencingMethods())
                .of(v.node(), known.view, known.self())
                .obstacle()
                .map(problem -> v.node() + " is already down, and no device can switch it off: " + problem.cause());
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
        Optional<Entry> report = FailureReport.of(known.state, v, known.at());
        Effect busy = NodeController.refuse(
                ticket, NOT_NOW, "an operation of " + v.resource() + " is in progress on " + v.node());
        if (report.isEmpty()) {
            known.effect(NodeController.refuse(ticket, NO_SUCH_OBJECT, v.resource() + " is not active on " + v.node()));
        } else if (known.state
                .node(v.node())
                .resources()
                .get(v.resource())
                .pending()
                .isPresent()) {
            known.effect(busy);
        } else {
            // An accepted entry has a text if an operation has overtaken the report.
            known.submit(
                    report.get(),
                    s -> known.effect(
                            s.how() == Event.Submission.How.ACCEPTED
                                            && !s.text().isEmpty()
                                    ? busy
                                    : new Effect.Reply(
                                            ticket, answer(s, v.resource() + " is marked as failed on " + v.node()))));
        }
    }

    private void restart(long ticket, Verb.Restart v) {
        String where = v.node().map(node -> " on " + node).orElse("");
        RequestedRestarts.entry(known.state, v.resource(), v.node(), known.at())
                .ifPresentOrElse(
                        entry -> put(ticket, entry, "the restart of " + v.resource() + where + " is requested"),
                        () -> known.effect(NodeController.refuse(
                                ticket, NO_SUCH_OBJECT, v.resource() + " is not active" + where)));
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
