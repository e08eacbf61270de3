package org.systole.core.state.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.XmlCharacters;
import org.systole.cib.change.NodesChange;
import org.systole.cib.change.TicketChange;
import org.systole.cib.view.resource.Definition;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Role;
import org.systole.core.plugin.PluginChange;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.FileUpdate;
import org.systole.core.state.LoginUpdate;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.Notice;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.Restart;

class EntryCodecTest {
    private static final NodeId NODE = new NodeId("node1");
    private static final ResourceId WEB = new ResourceId("web");
    private static final Incarnation LIFE = new Incarnation("uuid", "boot", 1);
    private static final IntentId INTENT = new IntentId(7, 0);
    private static final String MARKUP = "<>&\"' \t\r\n;#]";

    @Test
    void everyKindOfEntryIsCovered() {
        assertThat(entries("text").stream().<Class<?>>map(Entry::getClass).distinct())
                .containsExactlyInAnyOrder(Entry.class.getPermittedSubclasses());
    }

    @Test
    void everyEntryIsReadBackWithAnyText() {
        for (int seed = 0; seed < 100; seed++) {
            String text = randomText(new Random(seed));

            assertThat(entries(text).stream().map(EntryCodec::encode).map(EntryCodec::decode))
                    .as("seed %d", seed)
                    .containsExactlyElementsOf(entries(XmlCharacters.replaceIllegal(text)));
        }
    }

    @Test
    void aDecodedConfigurationHasNoLocationsInsideTheEntry() {
        Element cib = Element.of("cib").withChildren(List.of(Element.of("configuration")));

        Entry decoded = EntryCodec.decode(EntryCodec.encode(new Entry.Configure(cib, "root", "cibadmin", "", 100)));

        Element request = ((Entry.Configure) decoded).patch();
        assertThat(request.descendants())
                .extracting(Element::location)
                .containsExactly(Element.Location.NONE, Element.Location.NONE);
    }

    private static String randomText(Random random) {
        StringBuilder text = new StringBuilder();
        for (int left = random.nextInt(30); left > 0; left--) {
            text.appendCodePoint(
                    switch (random.nextInt(5)) {
                        case 0 -> random.nextInt(0xA0);
                        case 1 -> MARKUP.charAt(random.nextInt(MARKUP.length()));
                        case 2 -> Character.MIN_SURROGATE + random.nextInt(0x800);
                        case 3 -> 0xFFFC + random.nextInt(6);
                        default -> random.nextInt(Character.MAX_CODE_POINT + 1);
                    });
        }
        return text.toString();
    }

    /** One entry of each kind, with the text in every field that holds free text. */
    private static List<Entry> entries(String text) {
        return Stream.of(membership(text), resources(text), fencing(text), configuration(text))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Entry> membership(String text) {
        return List.of(
                new Entry.Barrier(1, NODE, 100),
                new Entry.Joined(1, NODE, LIFE, 100),
                new Entry.Lost(1, NODE, Optional.of(LIFE), text, 100),
                new Entry.Lost(1, NODE, Optional.of(LIFE), text, 100, true),
                new Entry.Drained(1, NODE, LIFE, 100),
                new Entry.Agents(NODE, LIFE, new TreeSet<>(List.of("ocf:" + text.replace(' ', '_') + ":Y")), 100),
                new Entry.AddNode(NODE, List.of("10.0.0.1"), false, text, text, 100),
                new Entry.RemoveNode(NODE, text, text, 100),
                new Entry.Voters(1, new TreeSet<>(List.of(NODE)), 100),
                new Entry.ChangeNodes(new NodesChange.Witness(NODE, true), text, text, 100));
    }

    private static List<Entry> resources(String text) {
        Intent intent = new Intent(
                Intent.NOTIFY,
                WEB,
                NODE,
                LIFE,
                1000,
                0,
                text,
                100,
                text,
                Optional.of(new Notice("pre", "start", new TreeMap<>(Map.of("notify_type", text)))),
                Optional.of(new Definition("ocf:x:Y", new TreeMap<>(Map.of(text, text)))),
                new TreeMap<>(Map.of("notify_start_uname", text)));
        Entry.Result result = new Entry.Result(
                WEB, "start", 0, INTENT, false, OperationRecord.Ended.DONE, 1, text, text, 5, new Restart(text, "d"));
        return List.of(
                new Entry.Intents(1, List.of(intent), 100, 3),
                new Entry.Results(NODE, LIFE, List.of(result), 100),
                new Entry.CleanUp(WEB, Optional.of(NODE), 100));
    }

    private static List<Entry> fencing(String text) {
        FencingOrder order =
                new FencingOrder(NODE, Optional.of(LIFE), "off", List.of("pdu"), NODE, LIFE, 1000, text, text, 100);
        DeviceReport report =
                new DeviceReport("pdu", NODE, text, false, new TreeSet<>(), text, 100, new TreeSet<>(List.of(NODE)));
        return List.of(
                new Entry.FenceIntent(1, order),
                new Entry.FenceResult(NODE, INTENT, NODE, Fencing.Outcome.FAILED, text, 100),
                new Entry.FenceRequest(NODE, "off", text, text, 100),
                new Entry.ConfirmDown(NODE, text, 100),
                new Entry.ReleaseBrake(text, text, 100),
                new Entry.ForgetFencings(Optional.of(NODE), 100),
                new Entry.DevicesProved(NODE, LIFE, List.of(report), 100),
                new Entry.ProveDevices(100));
    }

    private static List<Entry> configuration(String text) {
        Element document = Element.of("cib").and(Element.of("nvpair", "name", text, "value", text));
        Entry.SetAttribute attribute = new Entry.SetAttribute(NODE, text, Optional.of(text), 100);
        TicketChange ticket =
                new TicketChange(text, new TreeMap<>(Map.of(text, text)), new TreeSet<>(List.of(text)), false);
        return List.of(
                new Entry.Seed(text, document, List.of(NODE), 100),
                new Entry.Configure(document, text, text, text, 100),
                attribute,
                new Entry.SetAttributes(List.of(attribute), 100),
                new Entry.Ticket(ticket, 100),
                new Entry.Claim(NODE, StateBuilder.life("n1", 1, 1), WEB, IntentId.NONE, text, 100),
                new Entry.Secret(WEB, text, Optional.of(text), 100),
                new Entry.Plugins(new PluginChange.Progress(text, 1, PluginChange.Step.FAILED, text), 100),
                new Entry.StoreFile(FileUpdate.of(text, 1, new byte[] {1}, List.of(WEB)), text, 100),
                new Entry.Login(new LoginUpdate.Rehash(text, text, text), 100),
                new Entry.User(text, Optional.of(new ClusterUsers.User(Role.OPERATOR, text)), 100));
    }
}
