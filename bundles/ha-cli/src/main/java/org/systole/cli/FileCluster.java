package org.systole.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.Outcome;
import org.systole.cib.legacy.LegacyImport;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ExitCode;
import org.systole.core.command.FencingTools;
import org.systole.core.command.forecast.StatusEdits;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.session.Texts;
import org.systole.core.model.Leadership;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.support.Booleans;
import org.systole.support.CommandLines;

/**
 * A file in place of a cluster, as {@code $CIB_file} asks for: reads come from it, configuration changes are evaluated
 * as a cluster would and written back. There is nobody to fence or clean up.
 */
final class FileCluster implements ClusterAccess {
    private final String path;
    private volatile Element cib;
    private volatile Snapshot snapshot;
    private ClusterAccess installation = new NoCluster();

    private FileCluster(String path, Element cib) {
        this.path = path;
        this.cib = cib;
        this.snapshot = snapshotOf(cib);
    }

    /** Reads the file, status and all: an older dialect is imported, and written back as modern. */
    static FileCluster open(String path, Terminal terminal) throws Refusal {
        try {
            Element cib = LegacyImport.editable(Xml.parse(path, Texts.xml(terminal, path)));
            if (cib.name().equals("cib")) {
                boolean named = !cib.attribute("validate-with", "none").equals("none");
                return new FileCluster(path, named ? cib : cib.with("validate-with", LegacyImport.SCHEMA));
            }
        } catch (Xml.Malformed e) {
            throw new Refusal(
                    ExitCode.DATA,
                    e.getMessage() + "; run systole verify -f " + CommandLines.quote(path) + " for details.");
        }
        throw new Refusal(
                ExitCode.DATA,
                path + " is not a valid configuration; run systole verify -f " + CommandLines.quote(path)
                        + " for details.");
    }

    /** The same, which takes the metadata of agents and drivers from there. */
    FileCluster describedBy(ClusterAccess installed) {
        installation = installed;
        return this;
    }

    @Override
    public FencingTools fencing() {
        return installation.fencing();
    }

    @Override
    public Optional<String> describe(String agent) {
        return installation.describe(agent);
    }

    @Override
    public boolean isFile() {
        return true;
    }

    @Override
    public Snapshot snapshot() {
        return snapshot;
    }

    /** Like a node that does not coordinate, it has no plan. A command that needs one makes it. */
    private static Snapshot snapshotOf(Element cib) {
        TreeSet<NodeId> nodes = new TreeSet<>();
        cib.childOrEmpty("configuration")
                .childOrEmpty("nodes")
                .children("node")
                .forEach(n -> nodes.add(new NodeId(n.attribute("uname", n.id()))));
        NodeId self = nodes.isEmpty() ? new NodeId("localhost") : nodes.first();
        return new Snapshot(
                self,
                cib,
                Leadership.NONE,
                Booleans.isTrue(cib.attribute("have-quorum", "")),
                nodes,
                Optional.empty(),
                new TreeMap<>(),
                List.of(),
                List.of());
    }

    @Override
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        return CompletableFuture.completedFuture(answer(verb));
    }

    private Answer answer(Verb verb) {
        if (verb instanceof Verb.ChangeConfiguration change) {
            return changed(change);
        }
        if (verb instanceof Verb.SetTransientAttribute set && attributes().containsKey(set.node())) {
            return written(
                    StatusEdits.attribute(cib, set.node().value(), set.name(), set.value()),
                    "changed " + set.name() + " of " + set.node());
        }
        if (verb instanceof Verb.RemoveNode remove) {
            return removed(remove);
        }
        if (verb instanceof Verb.ChangeTicket ticket) {
            Element status = cib.childOrEmpty("status");
            Element tickets = ticket.change().in(status.childOrEmpty("tickets"));
            CibVersion next = CibVersion.of(cib).nextStatus();
            return written(
                    cib.replacing(status.replacing(tickets)).with("num_updates", String.valueOf(next.numUpdates())),
                    ticket.change().sentence());
        }
        return new Answer.Refused(
                ExitCode.NOT_CONNECTED.number(),
                "$CIB_file is set to " + path + ", but this command needs a running cluster.");
    }

    private Answer written(Element next, String sentence) {
        try {
            WholeFile.replace(Path.of(path), Xml.print(next).getBytes(StandardCharsets.UTF_8));
            cib = next;
            snapshot = snapshotOf(next);
            return new Answer.Done(sentence);
        } catch (IOException e) {
            return new Answer.Refused(
                    ExitCode.CANNOT_CREATE.number(),
                    path + " cannot be replaced and is unchanged: "
                            + (e instanceof AccessDeniedException ? "permission denied" : e.getMessage()));
        }
    }

    private Answer removed(Verb.RemoveNode verb) {
        String id = cib.childOrEmpty("configuration")
                .childOrEmpty("nodes")
                .children("node")
                .filter(n -> n.attribute("uname", n.id()).equals(verb.node().value()))
                .map(Element::id)
                .findFirst()
                .orElse("");
        CibRequest request = new CibRequest(
                CibRequest.Operation.DELETE,
                "",
                Optional.of(Element.of("node", "id", id)),
                verb.user(),
                verb.client(),
                "");
        return changed(new Verb.ChangeConfiguration(request, verb.origin()));
    }

    private Answer changed(Verb.ChangeConfiguration change) {
        Outcome outcome = CibChanges.apply(cib, change.request());
        if (outcome instanceof Outcome.Refused refused) {
            return new Answer.Refused(refused.exitCode(), refused.sentence());
        }
        if (outcome instanceof Outcome.Unchanged unchanged) {
            return new Answer.Done(unchanged.sentence());
        }
        Outcome.Changed done = (Outcome.Changed) outcome;
        return written(done.cib(), done.sentence());
    }
}
