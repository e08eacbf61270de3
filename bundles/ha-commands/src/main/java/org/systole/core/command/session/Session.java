package org.systole.core.command.session;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.NodesChange;
import org.systole.cib.report.Show;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.access.GuardedCluster;
import org.systole.core.command.check.CausedFencings;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.request.Answer;
import org.systole.core.request.Caller;
import org.systole.core.request.NotAllowed;
import org.systole.core.request.Verb;
import org.systole.policy.Plan;
import org.systole.policy.reason.Explainer;
import org.systole.support.Json;
import org.systole.support.SecretRule;

/**
 * One run of one command. Reads come from the snapshot taken when it is asked for; every change goes through
 * {@link #submit}, which keeps the audit and does not act on a dry run. Used by one thread.
 */
public final class Session {
    /** How long a change is waited for unless the command line says otherwise. */
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final long POLL_MILLIS = 100;

    private final Surroundings surroundings;
    private final Terminal terminal;
    private final List<String> line;
    private final Parsed words;
    private final Optional<Review> review;
    private final PendingSecrets secrets;
    private final CommandEffect effect;
    private boolean endsWithCaller;

    /**
     * What all sessions of a node share.
     *
     * @param forecast tells what a change would lead to
     * @param clock wall time, for labels
     */
    public record Surroundings(ClusterAccess cluster, Audit audit, Forecast forecast, Clock clock, CommandHost host) {
        /** With the system's clocks. */
        public Surroundings(ClusterAccess cluster, Audit audit, Forecast forecast, Clock clock) {
            this(cluster, audit, forecast, clock, CommandHost.SYSTEM);
        }

        /** The same as far as this caller may see and change it. */
        private Surroundings seenBy(Caller caller) {
            if (caller.administrator() || cluster instanceof GuardedCluster) {
                return this;
            }
            GuardedCluster guarded = new GuardedCluster(cluster, caller);
            return new Surroundings(guarded, audit, new GuardedForecast(forecast, guarded), clock, host);
        }
    }

    /**
     * What a {@link ChangeReview} leaves to the submission.
     *
     * @param snapshot the one that it has judged; a preview of the same moment shares its forecasts
     * @param warnings to be computed once the cluster has accepted the change
     */
    record Review(Snapshot snapshot, Supplier<List<String>> warnings) {}

    /** Says what a change would lead to, without making it. */
    public interface Forecast {
        /** The line before the indented steps of a plan. */
        String STEPS = "The cluster would then:";

        /**
         * @param text lines for the operator
         * @param effect what the request causes, for a {@link CommandEffect}
         */
        record Preview(String text, List<String> effect) {}

        /** @throws Refusal where the change would be refused */
        Preview preview(Snapshot now, Verb verb) throws Refusal;

        /** The text of the {@link #preview}. */
        default String of(Snapshot now, Verb verb) throws Refusal {
            return preview(now, verb).text();
        }

        /**
         * The services that a change would stop although they are not named, each with what becomes of it.
         *
         * @param named words of the command line; who names a group names its members, and who names a node what can go
         *     elsewhere from there
         * @throws Refusal where the change would be refused
         */
        List<String> stopped(Snapshot now, Verb verb, Set<String> named) throws Refusal;

        /**
         * The addresses that a change would move out of their clients' reach, each in a sentence.
         *
         * @throws Refusal where the change would be refused
         */
        List<String> unreachable(Snapshot now, Verb verb) throws Refusal;

        /**
         * Whether the cluster would lose quorum.
         *
         * @throws Refusal where the change would be refused
         */
        boolean endsQuorum(Snapshot now, Verb verb) throws Refusal;

        /** The nodes that would be fenced only because of this change. None for one that would be refused. */
        CausedFencings fenced(Snapshot now, Verb verb);

        /** What the cluster would do until it has settled. */
        org.systole.core.controller.forecast.Forecast after(Snapshot now, Scenario scenario);

        /** The scheduler's plan for the cluster as it is. */
        Plan plan(Snapshot now);

        /**
         * Explains what the scheduler does to resources, with a plan for each cause that it tries.
         *
         * @param beforePlan ends the search if it throws
         */
        Explainer why(Snapshot now, Runnable beforePlan);
    }

    /**
     * @param line the command line as it was given, the program first
     * @param words its options and operands
     */
    public Session(Surroundings surroundings, Terminal terminal, List<String> line, Parsed words) {
        this(
                surroundings,
                terminal,
                line,
                words,
                Optional.empty(),
                new PendingSecrets(),
                new CommandEffect(Optional.empty()));
    }

    private Session(
            Surroundings surroundings,
            Terminal terminal,
            List<String> line,
            Parsed words,
            Optional<Review> review,
            PendingSecrets secrets,
            CommandEffect effect) {
        this.review = review;
        this.surroundings = surroundings.seenBy(terminal.caller());
        this.terminal = terminal;
        this.line = List.copyOf(line);
        this.words = words;
        this.secrets = secrets;
        this.effect = effect;
    }

    /** The same command with its arguments in another form. */
    public Session with(Parsed other) {
        return new Session(surroundings, terminal, line, other, Optional.empty(), secrets, effect);
    }

    /** For a request that is only a step of the command, so that the audit log does not call the command done. */
    public Session forStep() {
        Audit steps = entry -> surroundings
                .audit()
                .record(new Audit.Entry(
                        entry.at(),
                        entry.user(),
                        entry.way(),
                        entry.from(),
                        entry.what(),
                        entry.outcome().replaceFirst("^done:", "step:")));
        return new Session(
                new Surroundings(cluster(), steps, forecast(), clock(), host()),
                terminal,
                line,
                new Parsed(Map.of("quiet", List.of("")), List.of()),
                Optional.empty(),
                secrets,
                effect);
    }

    /** A new run of the same command, as a dry run. */
    Session asDryRun() {
        return new Session(surroundings, terminal, line, words.with("dry-run", ""));
    }

    /** A new run of the same command, which prints and records nothing. */
    Session silent() {
        Surroundings unaudited = new Surroundings(cluster(), _ -> {}, forecast(), clock(), host());
        return new Session(unaudited, new RepeatableTerminal(terminal, true), line, words);
    }

    /** A new run of the same command, which must begin as this dry run did. */
    Session expecting(CommandEffect dryRun) {
        CommandEffect compared = new CommandEffect(Optional.of(dryRun));
        return new Session(surroundings, terminal, line, words, Optional.empty(), new PendingSecrets(), compared);
    }

    public CommandEffect effect() {
        return effect;
    }

    /** The same command, for submitting a change that has passed its {@link ChangeReview}. */
    Session reviewed(Review passed) {
        return new Session(surroundings, terminal, line, words, Optional.of(passed), secrets, effect);
    }

    /** Empty unless the change has passed its review. */
    Optional<Review> review() {
        return review;
    }

    /** Whether ACLs hide a part of the configuration, so that the caller gets no plan. */
    boolean readsPart() {
        return surroundings.cluster() instanceof GuardedCluster guarded && !guarded.readsAll();
    }

    /** The secrets that {@link #change} stores together with the configuration. */
    public PendingSecrets secrets() {
        return secrets;
    }

    public Parsed words() {
        return words;
    }

    /** Whether the command only shows what it would do. */
    public boolean isDryRun() {
        return words.has("dry-run");
    }

    public boolean isQuiet() {
        return words.has("quiet");
    }

    public boolean isForced() {
        return words.has("force");
    }

    /** The caller's reason for a change. */
    public Optional<String> reason() {
        return words.value("reason");
    }

    /** Selects the text that names the options of the caller's own program. */
    public String wording(String forPacemaker, String forSystole) {
        return program().equals("systole") ? forSystole : forPacemaker;
    }

    /** The command line as it was given, the program first. */
    public List<String> line() {
        return line;
    }

    public String program() {
        return line.get(0);
    }

    public Terminal terminal() {
        return terminal;
    }

    public Clock clock() {
        return surroundings.clock();
    }

    /** Monotonic, like {@link System#nanoTime}. */
    public long nanoTime() {
        return surroundings.host().nanoTime();
    }

    /** The wall clock of this machine, which can differ from {@link #clock}. */
    public Instant machineTime() {
        return surroundings.host().machineTime();
    }

    public CommandHost host() {
        return surroundings.host();
    }

    /**
     * Declares that the rest of the command only observes, so that it ends at its next pause or forecast once the
     * caller has gone. A dry run does that too. Any other command finishes, because it may have something to undo.
     */
    public void endWithCaller() {
        endsWithCaller = true;
    }

    private void endIfAbandoned() {
        if (endsWithCaller || isDryRun()) {
            requireCaller();
        }
    }

    /** Throws what printing throws if the caller has gone. */
    public void requireCaller() {
        if (!terminal.isConnected()) {
            throw new UncheckedIOException(new IOException("the caller has disconnected"));
        }
    }

    /** Waits before the next poll of the snapshot. */
    public void pause(long millis) throws Refusal {
        endIfAbandoned();
        try {
            surroundings.host().sleep(Duration.ofMillis(millis));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Refusal(ExitCode.TIMEOUT, "The node is stopping; what was requested may still complete.");
        }
    }

    /** Something to wait for. */
    public interface Condition {
        boolean holds() throws Refusal;
    }

    /** Polls the condition until {@link #nanoTime} reaches the deadline. Returns whether it holds. */
    public boolean await(long deadline, Condition condition) throws Refusal {
        while (!condition.holds()) {
            if (nanoTime() - deadline >= 0) {
                return false;
            }
            pause(POLL_MILLIS);
        }
        return true;
    }

    /** The cluster, as far as the caller may see and change it. */
    public ClusterAccess cluster() {
        return surroundings.cluster();
    }

    public Snapshot snapshot() {
        return surroundings.cluster().snapshot();
    }

    /** The snapshot with a plan: the coordinator's own, or else one made now from what this node knows. */
    public Snapshot planned() {
        return planned(snapshot());
    }

    /** That snapshot with a plan. */
    public Snapshot planned(Snapshot now) {
        return now.plan().isPresent() ? now : now.withPlan(forecast().plan(now));
    }

    public Element cib() {
        return snapshot().cib();
    }

    /** The document from which a command derives a patch. A new cluster first applies its initial configuration. */
    public Element cibToEdit() throws Refusal, UsageError {
        Element cib = cib();
        if (cluster().isFile() || !precedesConfiguration(cib)) {
            return cib;
        }
        if (!await(nanoTime() + patience(PATIENCE).toNanos(), () -> !precedesConfiguration(cib()))) {
            throw new Refusal(
                    ExitCode.NO_QUORUM,
                    "Nothing was changed: the cluster has not formed yet. Start a majority of its nodes, and check"
                            + " systole status.");
        }
        return cib();
    }

    private static boolean precedesConfiguration(Element cib) {
        return cib.attribute("epoch", "").equals("0")
                && cib.childOrEmpty("configuration").child("crm_config").isEmpty();
    }

    /** The node with this name or id. */
    public NodeId node(String name) throws Refusal {
        Element node = new ResourceTree(cib()).node(name);
        return new NodeId(node.attribute("uname", node.id()));
    }

    /** The same for a node that the caller may omit. */
    public Optional<NodeId> node(Optional<String> name) throws Refusal {
        return name.isPresent() ? Optional.of(node(name.get())) : Optional.empty();
    }

    /** Formats times in the node's zone. */
    public Show show(Show.Part... parts) {
        return new Show(Set.of(parts), clock().instant(), clock().getZone());
    }

    /**
     * The document for a plan that the command makes itself.
     *
     * @throws NotAllowed if the caller may read only a part of it
     */
    public Element cibToPlan() {
        if (surroundings.cluster() instanceof GuardedCluster guarded) {
            guarded.whole();
        }
        return cib();
    }

    /** Whether the caller has asked for the JSON output of {@code systole}. */
    public boolean wantsData() {
        return terminal instanceof Printout printout
                && printout.structured()
                && program().equals("systole");
    }

    /** Sets a member of {@code data} in the JSON output. docs/how-to/automation.md lists them. */
    public void data(String name, Object value) {
        if (wantsData()) {
            ((Printout) terminal).data(name, value);
        }
    }

    /** The same for an array of objects, whose members have the names that {@code fields} separates by spaces. */
    public <T> void data(String name, Collection<T> items, String fields, Function<T, List<?>> values) {
        if (wantsData()) {
            String[] names = fields.split(" ");
            data(
                    name,
                    items.stream()
                            .map(values)
                            .map(row -> new Json.Members(IntStream.range(0, names.length)
                                    .mapToObj(i -> Map.<String, Object>entry(names[i], row.get(i)))
                                    .toList()))
                            .toList());
        }
    }

    void addConfirmation(Confirmation reason) {
        if (wantsData()) {
            ((Printout) terminal).add(reason);
        }
    }

    public void print(String text) {
        terminal.out(text);
    }

    public void println(String text) {
        terminal.out(text + "\n");
    }

    /**
     * Prints the text to people, and has the element in the document that programs ask for.
     *
     * @param element its attribute {@code text()} becomes the text between its tags
     */
    public void answer(String text, Element element) {
        answer(element);
        if (!(terminal instanceof Printout printout && printout.structured())) {
            println(text);
        }
    }

    /** The same where there is nothing to print. */
    public void answer(Element element) {
        if (terminal instanceof Printout printout) {
            printout.add(element);
        }
    }

    public void warn(String text) {
        terminal.err(text + "\n");
    }

    public Forecast forecast() {
        endIfAbandoned();
        return surroundings.forecast();
    }

    /** The scenario in which the cluster has the configuration of this CIB, and this command's secrets. */
    public Scenario scenarioOf(Element cib) {
        return Scenario.of(cib.childOrEmpty("configuration"), secrets.values());
    }

    /** What the cluster would do with the configuration of this CIB until it has settled. */
    public Plan planFor(Element cib) {
        return forecast().after(snapshot(), scenarioOf(cib)).plan();
    }

    /** Who asks, for a verb. */
    public String origin() {
        return terminal.user() + " " + program();
    }

    /** The XML in a file of the caller. */
    public Element readXml(String path) throws Refusal {
        return parse(path.equals("-") ? "standard input" : path, Texts.xml(terminal, path));
    }

    /** The XML in a text. */
    public Element parse(String source, String text) throws Refusal {
        Texts.requireParsable(terminal, source, text);
        try {
            return Xml.parse(source, text);
        } catch (Xml.Malformed e) {
            throw new Refusal(ExitCode.DATA, e.getMessage());
        }
    }

    /** Asks for a configuration change. */
    public ExitCode change(Operation operation, String target, Optional<Element> payload) throws Refusal {
        return change(operation, target, payload, SecretRule.masked(reason().orElse("")));
    }

    /** The same with another reason than the user's. */
    public ExitCode change(Operation operation, String target, Optional<Element> payload, String reason)
            throws Refusal {
        CibRequest request = request(operation, target, payload, reason);
        return submit(new Verb.ChangeConfiguration(request, origin(), isForced(), secrets.values()));
    }

    /** A configuration change in the caller's name. */
    public CibRequest request(Operation operation, String target, Optional<Element> payload, String reason) {
        return new CibRequest(operation, target, payload, terminal.user(), program(), reason);
    }

    /** Asks for a configuration change to what the payload names. */
    public ExitCode change(Operation operation, Element payload) throws Refusal {
        return change(operation, "", Optional.of(payload));
    }

    /** Deletes the element of the configuration that has this element name and id. */
    public ExitCode delete(String kind, String id) throws Refusal {
        return change(Operation.DELETE, Element.of(kind, "id", id));
    }

    /**
     * Asks the cluster, waits, and says what came of it. Under {@code --dry-run} only says what would.
     *
     * @return OK; everything else is thrown
     */
    public ExitCode submit(Verb verb) throws Refusal {
        return new ChangeSubmitter(this).submit(verb);
    }

    /** Requests a change of the cluster's nodes. */
    public ExitCode submit(NodesChange change) throws Refusal {
        return submit(new Verb.ChangeNodes(change, terminal.user(), program()));
    }

    /** Throws if the cluster would refuse the request. It changes, prints and records nothing. */
    public void requireAcceptable(Verb verb) throws Refusal {
        if (cluster().dryRun(verb).join() instanceof Answer.Refused refused) {
            throw Refusal.of(refused);
        }
    }

    /** Ends a command that has found nothing to change. */
    public ExitCode unchanged(String sentence) throws Refusal {
        requireCurrentState();
        remark(sentence);
        return ExitCode.OK;
    }

    /** Only a node with quorum can know that there is nothing to do. */
    public void requireCurrentState() throws Refusal {
        if (!cluster().isFile() && !snapshot().quorate()) {
            throw new Refusal(
                    ExitCode.NO_QUORUM,
                    "Nothing was changed: this node has no quorum, so its configuration may be outdated. Run the"
                            + " command on a node with quorum.");
        }
    }

    /** Prints the line by which programs see that a change was made, unless it was only tried. */
    public void done(String line) {
        if (!isDryRun() && !isQuiet() && !program().equals("systole")) {
            println(line);
        }
    }

    /** Says what is for people: of the field's commands beside the output, which programs read. */
    public void remark(String sentence) {
        if (program().equals("systole")) {
            println(sentence);
        } else {
            terminal.remark(sentence + "\n");
        }
    }

    /**
     * How long the caller is ready to wait: {@code --timeout}, else as given.
     *
     * @throws UsageError when the number makes no sense
     */
    public Duration patience(Duration otherwise) throws UsageError {
        return words.seconds("timeout", otherwise);
    }

    /** How long to wait for the effect of a change: the value of {@code --wait}, or else as {@link #patience}. */
    public Duration waitLimit(Duration otherwise) throws UsageError {
        return words.value("wait").orElse("").isEmpty() ? patience(otherwise) : words.seconds("wait", otherwise);
    }

    /** Writes an audit record of this command. {@link #submit} does that itself. */
    public void record(String outcome) {
        surroundings
                .audit()
                .record(new Audit.Entry(
                        surroundings.clock().instant(),
                        terminal.user(),
                        terminal.way(),
                        terminal.from(),
                        Masking.line(line),
                        SecretRule.masked(outcome)));
    }
}
