package org.systole.core.node.validation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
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
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.core.executor.OperationRunner;
import org.systole.core.fencing.config.FencingParameters;
import org.systole.core.fencing.config.FencingParameters.Problem;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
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
    private final OperationRunner runner;
    private final Predicate<String> byProgram;
    private final Function<String, Optional<FencingDriver.Metadata>> drivers;
    private volatile Supplier<KeptSecrets> secrets = () -> KeptSecrets.NONE;
    private final ExecutorService threads =
            Executors.newFixedThreadPool(THREADS, DaemonThreads.factory("systole-check"));

    /**
     * @param byProgram whether the agent of a type is a program on disk
     * @param drivers what the driver of a type of fencing device says of itself; empty for none
     */
    public LocalCheck(
            NodeId self,
            OperationRunner runner,
            Predicate<String> byProgram,
            Function<String, Optional<FencingDriver.Metadata>> drivers) {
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

    /** The findings of what was answered in time; never fails. */
    public CompletableFuture<List<Finding>> check(Sheet sheet) {
        long end = System.nanoTime() + sheet.limit().toNanos();
        KeptSecrets kept = secrets.get();
        List<Question> questions = new ArrayList<>();
        sheet.questions()
                .forEach(q -> questions.add(new Question(
                        q.resource(),
                        q.agent(),
                        kept.revealed(q.resource(), q.is()),
                        kept.revealed(q.resource(), q.was()))));
        questions.sort(Comparator.comparing(q -> byProgram.test(q.agent())));
        List<CompletableFuture<Optional<Finding>>> asked = questions.stream()
                .map(q -> CompletableFuture.supplyAsync(
                                () -> q.agent().startsWith(DEVICE) ? device(q) : ask(q, end), threads)
                        .exceptionally(e -> Optional.empty()))
                .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, sheet.limit().toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(done -> asked.stream()
                        .flatMap(one -> one.getNow(Optional.empty()).stream())
                        .toList());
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
        boolean old = rc == Status.INVALID_PARAMETER.code()
                && !question.was().isEmpty()
                && run(question, question.was(), end)
                        .filter(was -> was.result().reason().equals(text))
                        .isPresent();
        return Optional.of(new Finding(question.resource(), byProgram.test(question.agent()), old, rc, text));
    }

    private Optional<OperationRunner.Outcome> run(Question question, SortedMap<String, String> parameters, long end) {
        Duration left = Duration.ofNanos(end - System.nanoTime());
        if (left.toMillis() < 1) {
            return Optional.empty();
        }
        CompletableFuture<OperationRunner.Outcome> outcome = runner.submit(
                question.agent(),
                new Request(
                        Operation.VALIDATE,
                        question.resource(),
                        self,
                        parameters,
                        left,
                        0,
                        false,
                        Map.of(
                                "name", Operation.VALIDATE.key(),
                                "interval", "0",
                                "timeout", String.valueOf(left.toMillis()),
                                "on_node", self.value())));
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
        threads.shutdownNow();
    }

    @Override
    public void register(NodeServices services) {
        services.onRequest(Dispatch.CHECK, (from, body) -> check(ParameterCheck.sheet(body))
                .thenApply(ParameterCheck::encode));
        services.onClose(this::close);
    }
}
