package org.systole.core.state.codec;

import static org.systole.core.state.StoredXml.definition;
import static org.systole.core.state.StoredXml.names;
import static org.systole.core.state.StoredXml.need;
import static org.systole.core.state.StoredXml.node;
import static org.systole.core.state.StoredXml.nodes;
import static org.systole.core.state.StoredXml.number;
import static org.systole.core.state.StoredXml.of;
import static org.systole.core.state.StoredXml.text;
import static org.systole.core.state.StoredXml.withDefinition;
import static org.systole.core.state.StoredXml.words;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.Increment;
import org.systole.cib.change.NodesChange;
import org.systole.cib.change.TicketChange;
import org.systole.core.model.Incarnation;
import org.systole.core.plugin.PluginCodec;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FileUpdate;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.LoginUpdate;
import org.systole.core.state.machine.Seeding;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.Notice;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.Restart;

/** Entries as the log keeps them: one line of XML each, so that a log can be read by eye. */
public final class EntryCodec {
    private static final String VOTERS = "voters";
    private static final byte[] VOTERS_BEGIN = ("<" + VOTERS + " ").getBytes(StandardCharsets.UTF_8);

    private EntryCodec() {}

    /** Whose votes count as soon as this stands in the log, if it changes that; reads no other entry. */
    public static Optional<List<NodeId>> votersAfter(byte[] entry) {
        boolean isOne = entry.length > VOTERS_BEGIN.length
                && Arrays.equals(entry, 0, VOTERS_BEGIN.length, VOTERS_BEGIN, 0, VOTERS_BEGIN.length);
        return isOne && decode(entry) instanceof Entry.Voters voters
                ? Optional.of(List.copyOf(voters.voters()))
                : Optional.empty();
    }

    public static byte[] encode(Entry entry) {
        return Xml.compact(entry.accept(new Writer())).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws IllegalArgumentException if it is no entry this version knows
     */
    public static Entry decode(byte[] bytes) {
        try {
            return read(Xml.parseStored("Raft log entry", new String(bytes, StandardCharsets.UTF_8)));
        } catch (Xml.Malformed | RuntimeException e) {
            throw new IllegalArgumentException("unreadable Raft log entry: " + e.getMessage(), e);
        }
    }

    private static final class Writer implements Entry.Visitor<Element> {
        @Override
        public Element seed(Entry.Seed e) {
            return of("seed", "id", e.clusterId(), "voters", names(e.voters()), "at", e.at(), "level", e.level())
                    .and(e.cib());
        }

        @Override
        public Element barrier(Entry.Barrier e) {
            Element element = of("barrier", "term", e.term(), "leader", e.leader(), "at", e.at());
            element = e.level() > 0 ? element.with("level", String.valueOf(e.level())) : element;
            return e.setsBack() ? element.with("sets-back", "true") : element;
        }

        @Override
        public Element joined(Entry.Joined e) {
            return of("joined", "term", e.term(), "node", e.node(), "life", e.incarnation(), "at", e.at());
        }

        @Override
        public Element lost(Entry.Lost e) {
            Element element = of(
                            "lost", "term", e.term(), "node", e.node(), "life", text(e.incarnation()), "at", e.at())
                    .with("why", e.why());
            return e.running() ? element.with("running", "true") : element;
        }

        @Override
        public Element drained(Entry.Drained e) {
            return of("drained", "term", e.term(), "node", e.node(), "life", e.incarnation(), "at", e.at());
        }

        @Override
        public Element claim(Entry.Claim e) {
            return ClaimCodec.write(e);
        }

        @Override
        public Element agents(Entry.Agents e) {
            return of("agents", "node", e.node(), "life", e.incarnation(), "at", e.at())
                    .with("offered", String.join(" ", e.offered()));
        }

        @Override
        public Element intents(Entry.Intents e) {
            Element element = of("intents", "term", e.term(), "at", e.at());
            return (e.seen() > 0 ? element.with("seen", String.valueOf(e.seen())) : element)
                    .withChildren(e.intents().stream().map(EntryCodec::write).toList());
        }

        @Override
        public Element results(Entry.Results e) {
            return of("results", "node", e.node(), "life", e.incarnation(), "at", e.at())
                    .withChildren(e.results().stream().map(EntryCodec::write).toList());
        }

        @Override
        public Element fenceIntent(Entry.FenceIntent e) {
            return FencingCodec.write(e.order()).with("term", String.valueOf(e.term()));
        }

        @Override
        public Element fenceResult(Entry.FenceResult e) {
            return of("fenced", "target", e.target(), "attempt", e.attempt(), "executor", e.executor())
                    .with("outcome", e.outcome().name())
                    .with("said", e.said())
                    .with("at", String.valueOf(e.at()));
        }

        @Override
        public Element configure(Entry.Configure e) {
            return ConfigureEntryCodec.write(of("configure", "at", e.at()), e);
        }

        @Override
        public Element setAttribute(Entry.SetAttribute e) {
            Element element = of("attribute", "node", e.node(), "name", e.name(), "at", e.at());
            Element valued = e.value().map(v -> element.with("value", v)).orElse(element);
            return e.increment().map(i -> valued.with("increment", i.text())).orElse(valued);
        }

        @Override
        public Element setAttributes(Entry.SetAttributes e) {
            return of("attributes", "at", e.at())
                    .withChildren(e.all().stream().map(this::setAttribute).toList());
        }

        @Override
        public Element cleanUp(Entry.CleanUp e) {
            Element element = of("cleanup", "resource", e.resource(), "node", text(e.node()), "at", e.at());
            return e.retry() ? element.with("retry", "true") : element;
        }

        @Override
        public Element fenceRequest(Entry.FenceRequest e) {
            return FencingCodec.write(e);
        }

        @Override
        public Element confirmDown(Entry.ConfirmDown e) {
            return of("confirm-down", "node", e.node(), "who", e.who(), "at", e.at());
        }

        @Override
        public Element releaseBrake(Entry.ReleaseBrake e) {
            return of("release-brake", "who", e.who(), "reason", e.reason(), "at", e.at());
        }

        @Override
        public Element forgetFencings(Entry.ForgetFencings e) {
            return of("forget-fencings", "node", text(e.node()), "at", e.at());
        }

        @Override
        public Element devicesProved(Entry.DevicesProved e) {
            return of("devices-proved", "node", e.node(), "life", e.incarnation(), "at", e.at())
                    .withChildren(e.reports().stream().map(FencingCodec::write).toList());
        }

        @Override
        public Element ticket(Entry.Ticket e) {
            return e.change().element().with("at", String.valueOf(e.at()));
        }

        @Override
        public Element secret(Entry.Secret e) {
            Element secret = of("secret", "resource", e.resource(), "name", e.name(), "at", e.at());
            return e.value().map(v -> secret.with("value", v)).orElse(secret);
        }

        @Override
        public Element user(Entry.User e) {
            return ClusterUsers.write(e.name(), e.user()).with("at", String.valueOf(e.at()));
        }

        @Override
        public Element storeFile(Entry.StoreFile e) {
            return e.update().write().with("origin", e.origin()).with("at", String.valueOf(e.at()));
        }

        @Override
        public Element login(Entry.Login e) {
            return e.update().element().with("at", String.valueOf(e.at()));
        }

        @Override
        public Element plugins(Entry.Plugins e) {
            return of("plugins", "at", e.at()).and(PluginCodec.write(e.change()));
        }

        @Override
        public Element addNode(Entry.AddNode e) {
            return of("add-node", "node", e.node(), "reached-at", String.join(" ", e.addresses()), "at", e.at())
                    .with("standby", String.valueOf(e.standby()))
                    .with("user", e.user())
                    .with("client", e.client());
        }

        @Override
        public Element removeNode(Entry.RemoveNode e) {
            return of("remove-node", "node", e.node(), "at", e.at())
                    .with("user", e.user())
                    .with("client", e.client());
        }

        @Override
        public Element voters(Entry.Voters e) {
            return of(VOTERS, "term", e.term(), "nodes", names(e.voters()), "at", e.at());
        }

        @Override
        public Element changeNodes(Entry.ChangeNodes e) {
            return of("nodes", "user", e.user(), "client", e.client(), "at", e.at())
                    .and(e.change().element());
        }

        @Override
        public Element proveDevices(Entry.ProveDevices e) {
            return of("prove-devices", "at", e.at());
        }
    }

    static Element write(Intent i) {
        Element element = of("intent", "operation", i.operation(), "resource", i.resource(), "node", i.node())
                .with("life", i.incarnation().toString())
                .with("timeout", String.valueOf(i.timeoutMillis()))
                .with("target-rc", String.valueOf(i.targetRc()))
                .with("digest", i.digest())
                .with("at", String.valueOf(i.at()));
        element = withPeer(element, i.peer());
        element = i.notice().isPresent() ? element.and(write(i.notice().get())) : element;
        element = i.meta().isEmpty()
                ? element
                : element.and(Element.of("meta", i.meta(), List.of(), Element.Location.NONE));
        return withDefinition(element, i.definition());
    }

    private static Element write(Notice notice) {
        Element words = Element.of("words");
        for (Map.Entry<String, String> word : notice.words().entrySet()) {
            words = words.with(word.getKey(), word.getValue());
        }
        return of("notice", "when", notice.when(), "about", notice.about()).and(words);
    }

    private static Notice notice(Element e) {
        return new Notice(
                need(e, "when"),
                need(e, "about"),
                new TreeMap<>(e.childOrEmpty("words").attributes()));
    }

    static Intent intent(Element e) {
        return new Intent(
                need(e, "operation"),
                new ResourceId(need(e, "resource")),
                node(e, "node"),
                Incarnation.parse(need(e, "life")),
                number(e, "timeout"),
                (int) number(e, "target-rc"),
                need(e, "digest"),
                number(e, "at"),
                e.attribute("peer", ""),
                e.children("notice").findFirst().map(EntryCodec::notice),
                definition(e),
                new TreeMap<>(e.childOrEmpty("meta").attributes()));
    }

    /** Written only for what concerns two nodes. */
    static Element withPeer(Element element, String peer) {
        return peer.isEmpty() ? element : element.with("peer", peer);
    }

    private static Element write(Entry.Result r) {
        Element element = of(
                        "result", "resource", r.resource(), "operation", r.operation(), "interval", r.intervalMillis())
                .with("intent", r.intent().toString())
                .with("not-run", String.valueOf(r.notRun()))
                .with("ended", r.ended().name())
                .with("rc", String.valueOf(r.rc()))
                .with("reason", r.reason())
                .with("digest", r.digest())
                .with("took", String.valueOf(r.tookMillis()));
        return with(element, r.restart());
    }

    /** Written only where there is something to say. */
    static Element with(Element element, Restart restart) {
        return restart.known()
                ? element.with("restart-names", restart.names()).with("restart-digest", restart.digest())
                : element;
    }

    static Restart restart(Element e) {
        return new Restart(e.attribute("restart-names", ""), e.attribute("restart-digest", ""));
    }

    private static Entry.Result result(Element e) {
        return new Entry.Result(
                new ResourceId(need(e, "resource")),
                need(e, "operation"),
                number(e, "interval"),
                IntentId.parse(need(e, "intent")),
                Boolean.parseBoolean(need(e, "not-run")),
                OperationRecord.Ended.valueOf(need(e, "ended")),
                (int) number(e, "rc"),
                need(e, "reason"),
                need(e, "digest"),
                number(e, "took"),
                restart(e));
    }

    private static Entry readBarrier(Element e, long at) {
        return new Entry.Barrier(
                number(e, "term"),
                node(e, "leader"),
                at,
                Boolean.parseBoolean(e.attribute("sets-back", "false")),
                Integer.parseInt(e.attribute("level", "0")));
    }

    private static Entry readLost(Element e, long at) {
        return new Entry.Lost(
                number(e, "term"),
                node(e, "node"),
                maybeLife(e),
                need(e, "why"),
                at,
                Boolean.parseBoolean(e.attribute("running", "false")));
    }

    private static Entry read(Element e) {
        long at = number(e, "at");
        return switch (e.name()) {
            case "seed" ->
                new Entry.Seed(
                        need(e, "id"), withoutLocations(only(e)), nodes(need(e, "voters")), at, Seeding.level(e));
            case "barrier" -> readBarrier(e, at);
            case "joined" -> new Entry.Joined(number(e, "term"), node(e, "node"), life(e), at);
            case "lost" -> readLost(e, at);
            case "claim" -> ClaimCodec.read(e, at);
            case "drained" -> new Entry.Drained(number(e, "term"), node(e, "node"), life(e), at);
            case "agents" -> new Entry.Agents(node(e, "node"), life(e), new TreeSet<>(words(need(e, "offered"))), at);
            case "intents" ->
                new Entry.Intents(
                        number(e, "term"),
                        e.children().stream().map(EntryCodec::intent).toList(),
                        at,
                        Long.parseLong(e.attribute("seen", "0")));
            case "results" ->
                new Entry.Results(
                        node(e, "node"),
                        life(e),
                        e.children().stream().map(EntryCodec::result).toList(),
                        at);
            case "fence" -> new Entry.FenceIntent(number(e, "term"), FencingCodec.order(e));
            case "fenced" -> readFenceResult(e, at);
            case "configure" -> readConfigure(e, at);
            case "attribute" -> attribute(e, at);
            case "attributes" ->
                new Entry.SetAttributes(
                        e.children().stream()
                                .map(EntryCodec::read)
                                .map(Entry.SetAttribute.class::cast)
                                .toList(),
                        at);
            case "cleanup" ->
                new Entry.CleanUp(
                        new ResourceId(need(e, "resource")),
                        maybeNode(e, "node"),
                        at,
                        e.attribute("retry").isPresent());
            case "fence-request" -> FencingCodec.request(e, at);
            case "confirm-down" -> new Entry.ConfirmDown(node(e, "node"), need(e, "who"), at);
            case "release-brake" -> new Entry.ReleaseBrake(need(e, "who"), need(e, "reason"), at);
            case "devices-proved" ->
                new Entry.DevicesProved(
                        node(e, "node"),
                        life(e),
                        e.children().stream().map(FencingCodec::report).toList(),
                        at);
            case "prove-devices" -> new Entry.ProveDevices(at);
            case "ticket" -> new Entry.Ticket(TicketChange.of(e), at);
            case "secret" ->
                new Entry.Secret(new ResourceId(need(e, "resource")), need(e, "name"), e.attribute("value"), at);
            case "login" -> new Entry.Login(LoginUpdate.read(e), at);
            case FileUpdate.ELEMENT -> new Entry.StoreFile(FileUpdate.read(e), need(e, "origin"), at);
            case "user" -> new Entry.User(need(e, "name"), ClusterUsers.user(e), at);
            case "plugins" -> new Entry.Plugins(PluginCodec.change(only(e)), at);
            case "add-node" -> readAddNode(e, at);
            case "remove-node" -> new Entry.RemoveNode(node(e, "node"), need(e, "user"), need(e, "client"), at);
            case "nodes" -> new Entry.ChangeNodes(NodesChange.of(only(e)), need(e, "user"), need(e, "client"), at);
            case VOTERS -> new Entry.Voters(number(e, "term"), new TreeSet<>(nodes(need(e, "nodes"))), at);
            case "forget-fencings" -> new Entry.ForgetFencings(maybeNode(e, "node"), at);
            default ->
                throw new IllegalArgumentException(
                        "<" + e.name() + "> is not an entry type that this version supports");
        };
    }

    private static Entry readFenceResult(Element e, long at) {
        return new Entry.FenceResult(
                node(e, "target"),
                IntentId.parse(need(e, "attempt")),
                node(e, "executor"),
                Fencing.Outcome.valueOf(need(e, "outcome")),
                need(e, "said"),
                at);
    }

    private static Entry readConfigure(Element e, long at) {
        Element patch = withoutLocations(only(ConfigureEntryCodec.withPatchOnly(e)));
        KeptSecrets secrets = KeptSecrets.read(e.children("secret"));
        return new Entry.Configure(patch, need(e, "user"), need(e, "client"), need(e, "reason"), at, secrets);
    }

    private static Entry readAddNode(Element e, long at) {
        boolean standby = Boolean.parseBoolean(need(e, "standby"));
        return new Entry.AddNode(
                node(e, "node"), words(need(e, "reached-at")), standby, need(e, "user"), need(e, "client"), at);
    }

    /** Findings print an element's location, and a position inside an entry or a snapshot means nothing to a user. */
    public static Element withoutLocations(Element e) {
        Element[] children = new Element[e.children().size()];
        for (int i = 0; i < children.length; i++) {
            children[i] = withoutLocations(e.children().get(i));
        }
        return Element.of(e.name(), e.attributes(), List.of(children), Element.Location.NONE);
    }

    private static Element only(Element e) {
        if (e.children().size() != 1) {
            throw new IllegalArgumentException("<" + e.name() + "> must contain exactly one element");
        }
        return e.children().get(0);
    }

    private static Optional<NodeId> maybeNode(Element e, String attribute) {
        return Optional.of(need(e, attribute)).filter(n -> !n.isEmpty()).map(NodeId::new);
    }

    private static Incarnation life(Element e) {
        return Incarnation.parse(need(e, "life"));
    }

    static Optional<Incarnation> maybeLife(Element e) {
        return e.attribute("life").filter(t -> !t.isEmpty()).map(Incarnation::parse);
    }

    private static Entry attribute(Element e, long at) {
        Optional<Increment> increment = e.attribute("increment").flatMap(Increment::parse);
        return new Entry.SetAttribute(node(e, "node"), need(e, "name"), e.attribute("value"), at, increment);
    }
}
