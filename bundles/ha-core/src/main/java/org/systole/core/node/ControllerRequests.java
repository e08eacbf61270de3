package org.systole.core.node;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.systole.core.controller.Event;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.node.validation.ChangeCheck;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;

/** Hands operators' requests to this node's controller, and returns its answers. Thread-safe. */
final class ControllerRequests {
    private final Supplier<NodeSnapshot> now;
    private final ChangeCheck changeCheck;
    private final LongFunction<CompletableFuture<Answer>> answers;
    private final Consumer<Event> controller;
    private final AtomicLong tickets = new AtomicLong();

    /** @param answers gives the future answer to a ticket */
    ControllerRequests(
            Supplier<NodeSnapshot> now,
            ChangeCheck changeCheck,
            LongFunction<CompletableFuture<Answer>> answers,
            Consumer<Event> controller) {
        this.now = now;
        this.changeCheck = changeCheck;
        this.answers = answers;
        this.controller = controller;
    }

    /** On the coordinator, the agents validate a change of the configuration first. */
    CompletableFuture<Answer> ask(Verb verb) {
        NodeSnapshot before = now.get();
        boolean coordinates = before.leadership().self() && before.quorate();
        Verb asked = verb instanceof Verb.OnBehalf other ? other.verb() : verb;
        return coordinates && asked instanceof Verb.ChangeConfiguration change
                ? changeCheck.before(before, change, () -> put(verb))
                : put(verb);
    }

    private CompletableFuture<Answer> put(Verb verb) {
        long ticket = tickets.incrementAndGet();
        CompletableFuture<Answer> answer = answers.apply(ticket);
        controller.accept(new Event.Asked(ticket, verb));
        return answer;
    }
}
