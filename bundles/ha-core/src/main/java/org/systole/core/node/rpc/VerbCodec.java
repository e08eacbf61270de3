package org.systole.core.node.rpc;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.Increment;
import org.systole.cib.change.NodesChange;
import org.systole.cib.change.TicketChange;
import org.systole.core.model.Role;
import org.systole.core.plugin.PluginCodec;
import org.systole.core.request.Answer;
import org.systole.core.request.Caller;
import org.systole.core.request.InvalidValue;
import org.systole.core.request.Verb;
import org.systole.core.state.FileUpdate;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.LoginUpdate;
import org.systole.core.state.codec.EntryCodec;

/** Verbs and answers as they travel from the node an operator is on to the coordinator and back. */
public final class VerbCodec {
    private static final String CALLER = "on-behalf-of";
    private static final String GROUPS = "in-groups";
    private static final String INDEX = "at-index";

    private VerbCodec() {}

    /** A node of a version that knows nothing of callers does what it is asked, as the node before it has judged. */
    public static byte[] encode(Verb verb) {
        return Xml.compact(write(verb).with("origin", verb.origin())).getBytes(StandardCharsets.UTF_8);
    }

    static Element write(Verb verb) {
        return verb.accept(new Encoder());
    }

    /** Each element name needs a case in {@link #verb(Element)}; {@code VerbWireFormatTest} checks that. */
    private static final class Encoder implements Verb.Visitor<Element> {
        @Override
        public Element changeConfiguration(Verb.ChangeConfiguration v) {
            CibRequest r = v.request();
            Element e = Element.of("configure", "operation", r.operation().name(), "target", r.target())
                    .with("user", r.user())
                    .with("client", r.client())
                    .with("reason", r.reason())
                    .with("force", String.valueOf(v.force()));
            // A payload can have any name, so the secrets are counted.
            Element counted = v.secrets().all().isEmpty()
                    ? e
                    : e.with("secrets", String.valueOf(v.secrets().keys().size()));
            return counted.withChildren(
                    Stream.concat(v.secrets().write(), r.payload().stream()).toList());
        }

        @Override
        public Element setTransientAttribute(Verb.SetTransientAttribute v) {
            Element e = Element.of("attribute", "node", v.node().value(), "name", v.name());
            Element waiting = v.delayMillis() == 0 ? e : e.with("delay", String.valueOf(v.delayMillis()));
            Element valued = v.value().map(x -> waiting.with("value", x)).orElse(waiting);
            return v.increment().map(i -> valued.with("increment", i.text())).orElse(valued);
        }

        /** The receiving node handles it, so it is never sent. */
        @Override
        public Element takeAttribute(Verb.TakeAttribute v) {
            throw cannotEncode(v);
        }

        @Override
        public Element cleanUp(Verb.CleanUp v) {
            Element e = Element.of("cleanup", "resource", v.resource().value());
            return v.node().map(n -> e.with("node", n.value())).orElse(e);
        }

        @Override
        public Element fail(Verb.Fail v) {
            return Element.of(
                    "fail", "resource", v.resource().value(), "node", v.node().value());
        }

        @Override
        public Element restart(Verb.Restart v) {
            Element e = Element.of("restart", "resource", v.resource().value());
            return v.node().map(n -> e.with("node", n.value())).orElse(e);
        }

        @Override
        public Element fence(Verb.Fence v) {
            Element fence = Element.of("fence", "node", v.node().value(), "how", v.how(), "reason", v.reason())
                    .with("delay", String.valueOf(v.delay()));
            return v.rebooted() ? fence.with("rebooted", "true") : fence;
        }

        @Override
        public Element confirmDown(Verb.ConfirmDown v) {
            return Element.of("confirm", "node", v.node().value());
        }

        @Override
        public Element releaseBrake(Verb.ReleaseBrake v) {
            return Element.of("release-brake", "reason", v.reason());
        }

        @Override
        public Element forgetFencings(Verb.ForgetFencings v) {
            Element e = Element.of("forget-fencings");
            return v.node().map(n -> e.with("node", n.value())).orElse(e);
        }

        @Override
        public Element proveDevices(Verb.ProveDevices v) {
            return Element.of("prove-devices");
        }

        @Override
        public Element checkTargets(Verb.CheckTargets request) {
            return Element.of("check-targets")
                    .withChildren(request.resources().stream()
                            .map(id -> Element.of("resource", "id", id.value()))
                            .toList());
        }

        @Override
        public Element changeTicket(Verb.ChangeTicket v) {
            return v.change().element();
        }

        @Override
        public Element keepSecret(Verb.KeepSecret v) {
            Element e = Element.of("secret", "resource", v.resource().value(), "name", v.name());
            return v.value().map(x -> e.with("value", x)).orElse(e);
        }

        @Override
        public Element updateLogin(Verb.UpdateLogin request) {
            return request.update().element();
        }

        @Override
        public Element storeFile(Verb.StoreFile v) {
            return v.update().write();
        }

        @Override
        public Element keepUser(Verb.KeepUser v) {
            Element e = Element.of("user", "name", v.name());
            Element known = v.role().map(r -> e.with("role", r.word())).orElse(e);
            return v.digest().map(d -> known.with("digest", d)).orElse(known);
        }

        @Override
        public Element changePlugin(Verb.ChangePlugin v) {
            Element e = Element.of("plugin", "id", v.id())
                    .withChildren(v.holders().stream()
                            .map(node -> Element.of("holder", "node", node.value()))
                            .toList());
            return PluginCodec.withMembers(e, v.set());
        }

        @Override
        public Element drain(Verb.Drain v) {
            return Element.of("drain", "node", v.node().value());
        }

        @Override
        public Element addNode(Verb.AddNode v) {
            Element added = Element.of(
                            "add-node", "node", v.node().value(), "reached-at", String.join(" ", v.addresses()))
                    .with("user", v.user())
                    .with("client", v.client());
            return v.witness() ? added.with("witness", "true") : added;
        }

        @Override
        public Element removeNode(Verb.RemoveNode v) {
            return Element.of("remove-node", "node", v.node().value(), "user", v.user(), "client", v.client());
        }

        @Override
        public Element changeNodes(Verb.ChangeNodes v) {
            return Element.of("nodes", "user", v.user(), "client", v.client())
                    .and(v.change().element());
        }

        @Override
        public Element onBehalf(Verb.OnBehalf v) {
            if (v.verb() instanceof Verb.OnBehalf) {
                throw cannotEncode(v.verb());
            }
            return write(v.verb())
                    .with("origin", v.origin())
                    .with(CALLER, v.caller().name())
                    .with(GROUPS, String.join("\n", v.caller().groups()));
        }

        private static IllegalStateException cannotEncode(Verb verb) {
            return new IllegalStateException("cannot encode the request: " + verb);
        }
    }

    public static Verb verb(byte[] bytes) {
        Element e = parse(bytes);
        Verb verb = verb(e);
        return e.attribute(CALLER)
                .map(name -> Caller.user(name, List.of(e.attribute(GROUPS, "").split("\n"))))
                .<Verb>map(caller -> new Verb.OnBehalf(verb, caller))
                .orElse(verb);
    }

    private static int secretCount(Element change) {
        return Integer.parseInt(change.attribute("secrets", "0"));
    }

    private static Verb verb(Element e) {
        String origin = e.attribute("origin", "");
        return switch (e.name()) {
            case "configure" -> configure(e, origin);
            case "attribute" ->
                new Verb.SetTransientAttribute(
                        node(e),
                        e.attribute("name", ""),
                        e.attribute("value"),
                        origin,
                        Long.parseLong(e.attribute("delay", "0")),
                        e.attribute("increment").flatMap(Increment::parse));
            case "cleanup" ->
                new Verb.CleanUp(
                        new ResourceId(e.attribute("resource", "")),
                        e.attribute("node").map(NodeId::new),
                        origin);
            case "fail" -> new Verb.Fail(new ResourceId(e.attribute("resource", "")), node(e), origin);
            case "restart" ->
                new Verb.Restart(
                        new ResourceId(e.attribute("resource", "")),
                        e.attribute("node").map(NodeId::new),
                        origin);
            case "fence" -> fence(e, origin);
            case "confirm" -> new Verb.ConfirmDown(node(e), origin);
            case "release-brake" -> new Verb.ReleaseBrake(e.attribute("reason", ""), origin);
            case "forget-fencings" ->
                new Verb.ForgetFencings(e.attribute("node").map(NodeId::new), origin);
            case "prove-devices" -> new Verb.ProveDevices(origin);
            case "check-targets" ->
                new Verb.CheckTargets(
                        e.children("resource")
                                .map(resource -> new ResourceId(resource.id()))
                                .toList(),
                        origin);
            case "ticket" -> new Verb.ChangeTicket(TicketChange.of(e), origin);
            case "secret" ->
                new Verb.KeepSecret(
                        new ResourceId(e.attribute("resource", "")),
                        e.attribute("name", ""),
                        e.attribute("value"),
                        origin);
            case "login" -> new Verb.UpdateLogin(LoginUpdate.read(e), origin);
            case FileUpdate.ELEMENT -> new Verb.StoreFile(FileUpdate.read(e), origin);
            case "user" ->
                new Verb.KeepUser(
                        e.attribute("name", ""), e.attribute("role").flatMap(Role::of), e.attribute("digest"), origin);
            case "plugin" ->
                new Verb.ChangePlugin(
                        e.id(),
                        PluginCodec.set(e),
                        e.children("holder").map(VerbCodec::node).toList(),
                        origin);
            case "add-node" ->
                new Verb.AddNode(
                        node(e),
                        List.of(e.attribute("reached-at", "").split(" ")),
                        e.attribute("witness").isPresent(),
                        e.attribute("user", ""),
                        e.attribute("client", ""));
            case "remove-node" -> new Verb.RemoveNode(node(e), e.attribute("user", ""), e.attribute("client", ""));
            case "nodes" ->
                new Verb.ChangeNodes(
                        NodesChange.of(e.children().get(0)), e.attribute("user", ""), e.attribute("client", ""));
            case "drain" -> new Verb.Drain(node(e), origin);
            default ->
                throw new IllegalArgumentException("<" + e.name() + "> is not a request that this version supports");
        };
    }

    private static Verb configure(Element e, String origin) {
        return new Verb.ChangeConfiguration(
                new CibRequest(
                        CibRequest.Operation.valueOf(e.attribute("operation", "")),
                        e.attribute("target", ""),
                        e.children().stream().skip(secretCount(e)).findFirst(),
                        e.attribute("user", ""),
                        e.attribute("client", ""),
                        e.attribute("reason", "")),
                origin,
                Boolean.parseBoolean(e.attribute("force", "false")),
                KeptSecrets.read(e.children().stream().limit(secretCount(e))));
    }

    private static Verb fence(Element e, String origin) {
        return new Verb.Fence(
                node(e),
                e.attribute("how", ""),
                e.attribute("reason", ""),
                origin,
                Long.parseLong(e.attribute("delay", "0")),
                Boolean.parseBoolean(e.attribute("rebooted", "false")));
    }

    private static NodeId node(Element e) {
        return new NodeId(e.attribute("node", ""));
    }

    /** @param index the last entry of the log that the answering node shows */
    public static byte[] encode(Answer answer, long index) {
        Element e;
        if (answer instanceof Answer.Done a) {
            e = Element.of("done", "text", a.sentence());
            for (String warning : a.warnings()) {
                e = e.and(Element.of("warning", "text", warning));
            }
        } else if (answer instanceof Answer.Refused a) {
            e = Element.of("refused", "text", a.sentence(), "code", String.valueOf(a.code()))
                    .withChildren(a.invalid().stream()
                            .map(value -> Element.of("invalid", "object", value.object(), "text", value.message())
                                    .with("parameter", value.parameter()))
                            .toList());
        } else {
            e = Element.of("unknown", "text", ((Answer.Unknown) answer).sentence());
        }
        return Xml.compact(e.with(INDEX, String.valueOf(index))).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * An answer as it arrives.
     *
     * @param index the last entry of the log that its sender showed
     */
    record Answered(Answer answer, long index) {}

    /** The answer without the index. */
    public static Answer answer(byte[] bytes) {
        return answered(bytes).answer();
    }

    static Answered answered(byte[] bytes) {
        Element e = parse(bytes);
        return new Answered(answer(e), Long.parseLong(e.attribute(INDEX, "0")));
    }

    private static Answer answer(Element e) {
        String text = e.attribute("text", "");
        return switch (e.name()) {
            case "done" ->
                new Answer.Done(
                        text,
                        e.children("warning").map(w -> w.attribute("text", "")).toList());
            case "refused" ->
                new Answer.Refused(
                        Integer.parseInt(e.attribute("code", "1")),
                        text,
                        e.children("invalid")
                                .map(v -> new InvalidValue(
                                        v.attribute("object", ""),
                                        v.attribute("parameter", ""),
                                        v.attribute("text", "")))
                                .toList());
            case "unknown" -> new Answer.Unknown(text);
            default ->
                throw new IllegalArgumentException("<" + e.name() + "> is not a response that this version supports");
        };
    }

    private static Element parse(byte[] bytes) {
        try {
            return Optional.ofNullable(Xml.parseStored("message", new String(bytes, StandardCharsets.UTF_8)))
                    .map(EntryCodec::withoutLocations)
                    .orElseThrow(() -> new IllegalArgumentException("empty message"));
        } catch (Xml.Malformed e) {
            throw new IllegalArgumentException("unreadable message: " + e.getMessage(), e);
        }
    }
}
