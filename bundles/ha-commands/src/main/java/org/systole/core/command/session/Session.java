package org.systole.core.command.session;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.NodesChange.Replace;
import org.systole.core.command.AuditTrail;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ConfigurationVersions;
import org.systole.core.command.ExitCode;
import org.systole.core.command.FencingTools;
import org.systole.core.command.Invitations;
import org.systole.core.command.LocalAgents;
import org.systole.core.command.LostMajority;
import org.systole.core.command.Measures;
import org.systole.core.command.NodeReports;
import org.systole.core.command.PlanRecords;
import org.systole.core.command.PluginJars;
import org.systole.core.command.TestMessages;
import org.systole.core.command.access.GuardedCluster;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.core.request.Answer;
import org.systole.core.request.Caller;
import org.systole.core.request.NotAllowed;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterUsers;
import org.systole.policy.Plan;
import org.systole.policy.reason.Explanation;

/**
 * One run of one command. Reads come from the snapshot taken when it is asked for; every change goes through
 * {@link #submit}, which keeps the audit and does not act on a dry run. Used by one thread.
 */
public final class Session {
    /** How long a change is waited for unless the command line says otherwise. */
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Surroundings surroundings;
    private final Terminal terminal;
    private final List<String> line;
    private final Parsed words;

    /**
     * What all sessions of a node share.
     *
     * @param forecast tells what a change would lead to
     * @param clock wall time, for labels
     */
    public record Surroundings(ClusterAccess cluster, Audit audit, Forecast forecast, Clock clock) {
        /** The same as far as this caller may see and change it. */
        private Surroundings seenBy(Caller caller) {
            if (caller.administrator()) {
                return this;
            }
            GuardedCluster guarded = new GuardedCluster(cluster, caller);
            return new Surroundings(guarded, audit, new GuardedForecast(forecast, guarded), clock);
        }
    }

    /** Says what a change would lead to, without making it. */
    public interface Forecast {
        /**
         * @return lines for the operator
         * @throws Refusal where the change would be refused
         */
        String of(Snapshot now, Verb verb) throws Refusal;

        /**
         * The services that a change would stop although they are not named, each with what becomes of it.
         *
         * @param named words of the command line; who names a group names its members, and who names a node what can go
         *     elsewhere from there
         * @throws Refusal where the change would be refused
         */
        List<String> stopped(Snapshot now, Verb verb, Set<String> named) throws Refusal;

        /** The plan the cluster would make if its document were this one. */
        Plan plan(Snapshot now, Element cib);

        /** What decides about the resource, proved by plans without it; costs a plan for each cause tried. */
        Explanation why(Snapshot now, ResourceId resource);
    }

    /**
     * @param line the command line as it was given, the program first
     * @param words its options and operands
     */
    public Session(Surroundings surroundings, Terminal terminal, List<String> line, Parsed words) {
        this.surroundings = surroundings.seenBy(terminal.caller());
        this.terminal = terminal;
        this.line = List.copyOf(line);
        this.words = words;
    }

    public Parsed words() {
        return words;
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

    public Measures measures() {
        return surroundings.cluster().measures();
    }

    public Snapshot snapshot() {
        return surroundings.cluster().snapshot();
    }

    /** The snapshot with a plan: the coordinator's own, elsewhere one made now from what this node knows. */
    public Snapshot planned() {
        return planned(snapshot());
    }

    /** That snapshot with a plan. */
    public Snapshot planned(Snapshot now) {
        return now.plan().isPresent()
                ? now
                : now.withPlan(surroundings.forecast().plan(now, now.cib()));
    }

    /** The value kept for a parameter that the configuration only refers to. */
    public Optional<String> secret(ResourceId resource, String name) {
        return surroundings.cluster().secret(resource, name);
    }

    /** Who comes in by a password. */
    public ClusterUsers users() {
        return surroundings.cluster().users();
    }

    /** What an agent of the node that answers says of itself; empty if it has no such agent. */
    public Optional<String> describe(String agent) {
        return surroundings.cluster().describe(agent);
    }

    /** The fencing drivers of the node that answers. */
    public FencingTools fencing() {
        return surroundings.cluster().fencing();
    }

    /** Has an agent of the node that answers called, past the cluster; what may change something is recorded. */
    public LocalAgents.Outcome call(LocalAgents.Call call) {
        LocalAgents.Outcome outcome = surroundings.cluster().agents().run(call);
        if (call.changes()) {
            record("agent called: " + outcome.end() + " " + outcome.rc() + " " + outcome.reason());
        }
        return outcome;
    }

    /**
     * Lets one machine in at the node that answers.
     *
     * @param place whose place it takes
     * @return the token it needs
     */
    public String invite(Duration valid, Optional<Replace> place) throws Refusal {
        try {
            String token = surroundings.cluster().invitations().invite(valid, place);
            record("done: one machine may join"
                    + place.map(p -> " as " + p.next() + " in place of " + p.old())
                            .orElse(""));
            return token;
        } catch (Invitations.Refused e) {
            record("refused: " + e.getMessage());
            throw new Refusal(ExitCode.ERROR, e.getMessage());
        }
    }

    /** Has the nodes that are here go on without these, which are lost for ever. */
    public void giveUp(SortedSet<NodeId> lost) throws Refusal {
        try {
            surroundings.cluster().lostMajority().giveUp(lost, origin());
            record("done: gave up " + lost);
        } catch (LostMajority.Refused e) {
            record("refused: " + e.getMessage());
            throw new Refusal(ExitCode.UNSAFE, e.getMessage());
        }
    }

    /** Tells recipients of the alerts something that did not happen, unless this is a dry run; that is recorded. */
    public List<TestMessages.Told> testMessages(String recipient) {
        boolean really = !words.has("dry-run");
        List<TestMessages.Told> told = surroundings.cluster().testMessages().send(recipient, really);
        if (really && !told.isEmpty()) {
            record("test messages: " + told.size());
        }
        return told;
    }

    public Optional<Element> backup() {
        return surroundings.cluster().backup();
    }

    /** What nodes hand over for a report. */
    public NodeReports reports() {
        return surroundings.cluster().reports();
    }

    /** The store of plug-in jars; empty where no node runs, and for callers who are not administrators. */
    public Optional<PluginJars> pluginJars() {
        return surroundings.cluster().pluginJars();
    }

    /** The plans that were carried out. */
    public PlanRecords plans() {
        return surroundings.cluster().plans();
    }

    /** Who asked for which change, at any node. */
    public AuditTrail trail() {
        return surroundings.cluster().audit();
    }

    /** The versions of the configuration that the node that answers has seen. */
    public ConfigurationVersions versions() {
        return surroundings.cluster().versions();
    }

    public Element cib() {
        return snapshot().cib();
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

    /** The attributes of each node that end with its life; see {@link ClusterAccess#attributes}. */
    public SortedMap<NodeId, SortedMap<String, String>> attributes() {
        return surroundings.cluster().attributes();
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
        return surroundings.forecast();
    }

    /** The plan the cluster would make if its document were this one. */
    public Plan planFor(Element cib) {
        return surroundings.forecast().plan(snapshot(), cib);
    }

    /** Who asks, for a verb. */
    public String origin() {
        return terminal.user() + " " + program();
    }

    /** The XML in a file of the caller. */
    public Element readXml(String path) throws Refusal {
        return parse(path.equals("-") ? "standard input" : path, Texts.read(terminal, path));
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
        String reason = words.value("reason").orElse("");
        CibRequest request = new CibRequest(operation, target, payload, terminal.user(), program(), reason);
        return submit(new Verb.ChangeConfiguration(request, origin(), words.has("force")));
    }

    /** Asks for a configuration change to what the payload names. */
    public ExitCode change(Operation operation, Element payload) throws Refusal {
        return change(operation, "", Optional.of(payload));
    }

    /**
     * Asks the cluster, waits, and says what came of it. Under {@code --dry-run} only says what would.
     *
     * @return OK; everything else is thrown
     */
    public ExitCode submit(Verb verb) throws Refusal {
        if (words.has("safe")) {
            refuseIfOthersStop(verb);
        }
        if (words.has("dry-run")) {
            String forecast = surroundings.forecast().of(snapshot(), verb);
            Answer verdict = surroundings.cluster().dryRun(verb).join();
            if (!(verdict instanceof Answer.Done accepted)) {
                throw refusal(verdict);
            }
            accepted.warnings().forEach(warning -> warn("Warning: " + warning));
            record("dry run");
            print(forecast);
            return ExitCode.OK;
        }

        Answer answer = ask(verb);
        if (answer instanceof Answer.Done done) {
            record("done: " + done.sentence());
            done.warnings().forEach(warning -> warn("Warning: " + warning));
            if (!words.has("quiet")) {
                remark(done.sentence());
            }
            return ExitCode.OK;
        }
        if (answer instanceof Answer.Refused refused && verb instanceof Verb.ChangeConfiguration change) {
            String who = overtaken(refused.code(), change.request());
            throw refusal(new Answer.Refused(refused.code(), refused.sentence() + who));
        }
        throw refusal(answer);
    }

    /** Who has changed the same meanwhile, in a sentence with a blank before it; empty if that is not the matter. */
    public String overtaken(int code, CibRequest request) {
        if (code != ExitCode.OLD.number()) {
            return "";
        }
        try {
            return Overtaken.by(versions().all(), request, clock().getZone());
        } catch (NotAllowed e) {
            return ""; // who else changes the configuration is not for everybody
        }
    }

    private void refuseIfOthersStop(Verb verb) throws Refusal {
        Set<String> named = Stream.concat(
                        words.operands().stream(),
                        words.options().values().stream().flatMap(List::stream))
                .flatMap(word -> Stream.of(word.split("[^\\p{L}\\p{N}_.:-]+")))
                .collect(Collectors.toSet());
        List<String> others = surroundings.forecast().stopped(snapshot(), verb, named);
        if (!others.isEmpty()) {
            record("refused: --safe, and services would stop");
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed: --safe is set, and this would also stop resources that the command does not"
                            + " name:\n  "
                            + String.join("\n  ", others));
        }
    }

    private Refusal refusal(Answer answer) {
        if (answer instanceof Answer.Refused refused) {
            record("refused: " + refused.sentence());
            return new Refusal(ExitCode.of(refused.code()).orElse(ExitCode.ERROR), refused.sentence());
        }
        String sentence = ((Answer.Unknown) answer).sentence();
        record("unknown: " + sentence);
        return new Refusal(snapshot().quorate() ? ExitCode.TIMEOUT : ExitCode.NO_QUORUM, sentence);
    }

    /** Has the node take in what an agent sets: silently, and recorded only if it changes anything. */
    public ExitCode take(Verb.TakeAttribute verb) throws Refusal {
        boolean changes = !Optional.ofNullable(
                        attributes().getOrDefault(verb.node(), new TreeMap<>()).get(verb.name()))
                .equals(verb.value());
        Answer answer = ask(verb);
        if (answer instanceof Answer.Done done) {
            if (changes) {
                record("done: " + done.sentence());
            }
            done.warnings().forEach(warning -> warn("Warning: " + warning));
            return ExitCode.OK;
        }
        throw refusal(answer);
    }

    /** Prints the line by which programs see that a change was made, unless it was only tried. */
    public void done(String line) {
        if (!words.has("dry-run") && !words.has("quiet") && !program().equals("systole")) {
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

    private Answer ask(Verb verb) throws Refusal {
        return ClusterCall.await(surroundings.cluster(), verb, patienceForChanges());
    }

    /**
     * How long the caller is ready to wait: {@code --timeout}, else as given.
     *
     * @throws UsageError when the number makes no sense
     */
    public Duration patience(Duration otherwise) throws UsageError {
        String given = words.value("timeout").orElse(otherwise.toSeconds() + "s");
        if (!given.matches("[1-9][0-9]{0,4}s?")) {
            throw new UsageError("--timeout " + given + " is not a number of seconds from 1 to 99999");
        }
        return Duration.ofSeconds(Long.parseLong(given.replace("s", "")));
    }

    private Duration patienceForChanges() throws Refusal {
        try {
            return patience(PATIENCE);
        } catch (UsageError e) {
            throw new Refusal(ExitCode.USAGE, e.getMessage());
        }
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
                        outcome));
    }
}
