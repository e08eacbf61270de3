package org.systole.core.request;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.change.Increment;
import org.systole.cib.change.NodesChange;
import org.systole.cib.change.TicketChange;
import org.systole.core.model.Role;
import org.systole.core.plugin.PluginJar;
import org.systole.core.plugin.PluginSet;
import org.systole.core.state.FileUpdate;
import org.systole.core.state.LoginUpdate;

/** A sample of each request type. Optional fields are set, so that a codec that drops one fails its test. */
public final class VerbSamples {
    public static final NodeId NODE = new NodeId("node2");
    public static final String ORIGIN = "ana test";

    private static final ResourceId RESOURCE = new ResourceId("mail");
    private static final Optional<Increment> INCREMENT = Optional.of(new Increment(1));
    private static final Element PAYLOAD = Element.of("primitive", "id", "mail", "description", "changed");

    private static final List<Verb> SAMPLES = List.of(
            new Verb.ChangeConfiguration(
                    new CibRequest(CibRequest.Operation.MODIFY, "", Optional.of(PAYLOAD), "ana", "test", "why"),
                    ORIGIN,
                    true),
            new Verb.SetTransientAttribute(NODE, "load", Optional.of("2"), ORIGIN, 5000, INCREMENT),
            new Verb.TakeAttribute(
                    NODE, "load", Optional.of("2"), ORIGIN, Optional.of(Duration.ofSeconds(5)), INCREMENT),
            new Verb.CleanUp(RESOURCE, Optional.of(NODE), ORIGIN),
            new Verb.Fail(RESOURCE, NODE, ORIGIN),
            new Verb.Restart(RESOURCE, Optional.of(NODE), ORIGIN),
            new Verb.Fence(NODE, "off", "why", ORIGIN, 7, false),
            new Verb.ConfirmDown(NODE, ORIGIN),
            new Verb.ReleaseBrake("why", ORIGIN),
            new Verb.ForgetFencings(Optional.of(NODE), ORIGIN),
            new Verb.ProveDevices(ORIGIN),
            new Verb.CheckTargets(List.of(new ResourceId("web")), ORIGIN),
            new Verb.ChangeTicket(
                    new TicketChange("site", new TreeMap<>(Map.of("granted", "true")), new TreeSet<>(), false), ORIGIN),
            new Verb.KeepSecret(RESOURCE, "passwd", Optional.of("value"), ORIGIN),
            new Verb.StoreFile(FileUpdate.of("/f", 2, new byte[] {1}, List.of(new ResourceId("mail"))), ORIGIN),
            new Verb.KeepUser("ola", Optional.of(Role.OPERATOR), Optional.of("hash"), ORIGIN),
            new Verb.UpdateLogin(new LoginUpdate.Logout("ola", "id", 9), ORIGIN),
            new Verb.ChangePlugin(
                    "7",
                    PluginSet.of("demo", Optional.of(new PluginJar("1.0.0", "a".repeat(64)))),
                    List.of(NODE),
                    ORIGIN),
            new Verb.Drain(NODE, ORIGIN),
            new Verb.AddNode(new NodeId("node9"), List.of("192.0.2.9", "198.51.100.9"), "ana", "test"),
            new Verb.RemoveNode(NODE, "ana", "test"),
            new Verb.ChangeNodes(new NodesChange.Witness(NODE, true), "ana", "test"),
            new Verb.OnBehalf(new Verb.Drain(NODE, ORIGIN), Caller.user("ana", List.of(Caller.MEMBERS, "users"))));

    private VerbSamples() {}

    /** One request of each permitted subclass of {@link Verb}, ordered by name; fails if a type has no sample. */
    public static Stream<Verb> all() {
        return Arrays.stream(Verb.class.getPermittedSubclasses())
                .sorted(Comparator.comparing(Class::getSimpleName))
                .map(VerbSamples::of);
    }

    /** The sample of one request type. */
    public static Verb of(Class<?> type) {
        return SAMPLES.stream()
                .filter(type::isInstance)
                .findFirst()
                .orElseThrow(() -> new AssertionError("add a sample of " + type.getSimpleName() + " to VerbSamples"));
    }
}
