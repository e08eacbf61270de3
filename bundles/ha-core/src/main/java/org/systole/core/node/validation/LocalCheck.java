package org.systole.core.node.validation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.cib.verify.Secrets;
import org.systole.core.executor.OperationRunner;
import org.systole.core.fencing.config.FencingParameters;
import org.systole.core.fencing.config.FencingParameters.Problem;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.node.validation.ParameterCheck.Finding;
import org.systole.core.node.validation.ParameterCheck.Question;
import org.systole.core.node.validation.ParameterCheck.Sheet;
import org.systole.core.state.KeptSecrets;
import org.systole.support.DaemonThreads;

/**
 * Has this node's agents check parameters: those that do the work themselves first, as they answer at once, then the
 * scripts. Those of a fencing device are held against what its driver knows; the device is not asked. What is not
 * answered when the time is up is left out.
 */
public final class LocalCheck implements NodeServices.Service, AutoCloseable {
    /** At once; a thousand resources may be asked about, beside services that work. */
    private static final int THREADS = 4;

    /** The class of fencing devices. */
    private static final String DEVICE = "stonith:";

    private final NodeId self;
    private final Runner runner;
    private final Predicate<String> byProgram;
    private final Function<String, Optional<FencingDriver.Metadata>> drivers;
    private volatile Supplier<KeptSecrets> secrets = () -> KeptSecrets.NONE;
    private volatile Supplier<ReservedAddresses> reserved = () -> new ReservedAddresses(List.of());
    private final NodeTimer timer;
    private final Executor threads;

    /** Calls an agent, as {@link OperationRunner#submit} does. */
    public interface Runner {
        CompletableFuture<OperationRunner.Outcome> submit(String agent, Request request);
    }

    /**
     * @param byProgram whether the agent of a type is a program on disk
     * @param drivers what the driver of a type of fencing device says of itself; empty for none
     */
    public LocalCheck(
            NodeId self,
            Runner runner,
            Predicate<String> byProgram,
            Function<String, Optional<FencingDriver.Metadata>> drivers) {
        this(
                self,
                runner,
                byProgram,
                drivers,
                NodeTimer.SYSTEM,
                Executors.newFixedThreadPool(THREADS, DaemonThreads.factory("systole-check")));
    }

    /** @param threads wait for the agents */
    public LocalCheck(
            NodeId self,
            Runner runner,
            Predicate<String> byProgram,
            Function<String, Optional<FencingDriver.Metadata>> drivers,
            NodeTimer timer,
            Executor threads) {
        this.timer = timer;
        this.threads = threads;
        this.self = self;
        this.runner = runner;
        this.byProgram = byProgram;
        this.drivers = drivers;
    }

    /** The same, with the values of parameters that the configuration only refers to. */
    public LocalCheck revealing(Supplier<KeptSecrets> kept) {
        secrets = kept;
        return this;
    }

    /** The same, which refuses resources with these addresses. */
    public LocalCheck reserving(Supplier<ReservedAddresses> addresses) {
        reserved = addresses;
        return this;
    }

    /** The findings of what was answered in time; never fails. */
    public CompletableFuture<List<Finding>> check(Sheet sheet) {
        long end = timer.nanoTime() + sheet.limit().toNanos();
        KeptSecrets kept = secrets.get();
        List<Question> questions = new ArrayList<>(sheet.questions());
        ReservedAddresses addresses = reserved.get();
        questions.sort(Comparator.comparing(q -> byProgram.test(q.agent())));
        List<CompletableFuture<Optional<Finding>>> asked = questions.stream()
                .map(q -> addresses
                        .refusal(q.resource(), q.agent(), q.is())
                        .filter(text -> !addresses
                                .refusal(q.resource(), q.agent(), q.was())
                                .equals(Optional.of(text)))
                        .map(text -> CompletableFuture.completedFuture(
                                Optional.of(new Finding(q.resource(), false, false, Finding.FORBIDDEN, text))))
                        .orElseGet(() -> CompletableFuture.supplyAsync(() -> withSecrets(q, kept, end), threads)
                                .exceptionally(e -> Optional.empty())))
                .toList();
        return timer.completeAfter(
                        CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)), sheet.limit(), null)
                .thenApply(done -> asked.stream()
                        .flatMap(one -> one.getNow(Optional.empty()).stream())
                        .toList());
    }

    Executor threads() {
        return threads;
    }

    /** One call with the values of the request's secrets, which its result hides. Cancelling it ends the call. */
    CompletableFuture<OperationRunner.Outcome> validate(String agent, Request request) {
        SortedMap<String, String> revealed =
                secrets.get().revealed(request.resource(), new TreeMap<>(request.parameters()));
        CompletableFuture<OperationRunner.Outcome> call = runner.submit(agent, request.with(revealed));
        CompletableFuture<OperationRunner.Outcome> redacted = call.thenApply(outcome -> new OperationRunner.Outcome(
                outcome.end(),
                new Result(
                        outcome.result().status(),
                        Secrets.redact(outcome.result().reason(), request.parameters(), revealed)),
                outcome.took(),
                Optional.empty(),
                Optional.empty()));
        var unused = redacted.whenComplete((outcome, failure) -> call.cancel(false));
        return redacted;
    }

    private Optional<Finding> withSecrets(Question asked, KeptSecrets kept, long end) {
        Question q =
                asked.with(kept.revealed(asked.resource(), asked.is()), kept.revealed(asked.resource(), asked.was()));
        return (q.agent().startsWith(DEVICE) ? device(q) : ask(q, end))
                .filter(f -> !isAboutMissingSecret(f, q))
                .map(f -> new Finding(
                        f.resource(), f.byProgram(), f.old(), f.rc(), Secrets.redact(f.text(), asked.is(), q.is())));
    }

    /** Such a value is validated when it is stored. */
    private static boolean isAboutMissingSecret(Finding finding, Question revealed) {
        return KeptSecrets.firstMissing(revealed.is()).isPresent()
                && finding.text().contains(KeptSecrets.REFERENCE);
    }

    private Optional<Finding> device(Question question) {
        String type = question.agent().substring(DEVICE.length());
        return drivers.apply(type).map(said -> {
            List<Problem> problems = FencingParameters.problems(type, said, question.is());
            boolean unknown = problems.stream().anyMatch(Problem::unknown);
            Status worst = unknown ? Status.INVALID_PARAMETER : Status.NOT_CONFIGURED;
            return new Finding(
                    question.resource(),
                    false,
                    FencingParameters.problems(type, said, question.was()).containsAll(problems),
                    problems.isEmpty() ? Status.OK.code() : worst.code(),
                    problems.stream().map(Problem::toString).collect(Collectors.joining("; ")));
        });
    }

    private Optional<Finding> ask(Question question, long end) {
        Optional<OperationRunner.Outcome> is = run(question, question.is(), end);
        if (is.isEmpty()) {
            return Optional.empty();
        }
        int rc = is.get().result().status().code();
        String text = is.get().result().reason();
        boolean invalid = rc == Status.INVALID_PARAMETER.code() || rc == Status.NOT_CONFIGURED.code();
        Optional<OperationRunner.Outcome> was =
                invalid && (question.active() || !question.was().isEmpty())
                        ? run(question, question.was(), end)
                        : Optional.empty();
        // An OCF script starts with a parameter that its metadata lacks, although validation reports it.
        boolean undeclared = question.agent().startsWith("ocf:") && text.contains("is unknown to this agent");
        if (question.active()
                && !undeclared
                && was.filter(before -> before.result().status() == Status.OK).isPresent()) {
            // The restart would fail, and with most agents so would the stop after it, which gets the node fenced.
            return Optional.of(new Finding(question.resource(), false, false, Status.INVALID_PARAMETER.code(), text));
        }
        boolean old =
                was.filter(before -> before.result().reason().equals(text)).isPresent();
        return Optional.of(new Finding(question.resource(), byProgram.test(question.agent()), old, rc, text));
    }

    private Optional<OperationRunner.Outcome> run(Question question, SortedMap<String, String> parameters, long end) {
        Duration left = Duration.ofNanos(end - timer.nanoTime());
        if (left.toMillis() < 1) {
            return Optional.empty();
        }
        // What the built-in agents would conclude from a clone's attributes is checked with the configuration.
        Map<String, String> meta = new TreeMap<>(question.meta());
        if (!byProgram.test(question.agent())) {
            meta.keySet().removeIf(name -> name.startsWith("clone") || name.equals("globally_unique"));
        }
        meta.put("name", Operation.VALIDATE.key());
        meta.put("interval", "0");
        meta.put("timeout", String.valueOf(left.toMillis()));
        meta.put("on_node", self.value());
        meta.put("released_directories", question.released());
        CompletableFuture<OperationRunner.Outcome> outcome = runner.submit(
                question.agent(),
                new Request(Operation.VALIDATE, question.resource(), self, parameters, left, 0, false, meta));
        try {
            return Optional.of(outcome.get(left.toMillis(), TimeUnit.MILLISECONDS))
                    .filter(o -> o.end() == OperationRunner.End.DONE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            outcome.cancel(false); // it need not go on for an answer nobody waits for
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        if (threads instanceof ExecutorService pool) {
            pool.shutdownNow();
        }
    }

    @Override
    public void register(NodeServices services) {
        services.onRequest(
                Dispatch.CHECK,
                (from, body) -> check(ParameterCheck.sheet(body)).thenApply(ParameterCheck::encode));
        services.onClose(this::close);
    }
}
