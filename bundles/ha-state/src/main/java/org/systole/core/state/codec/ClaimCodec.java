package org.systole.core.state.codec;

import static org.systole.core.state.StoredXml.need;

import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Entry;
import org.systole.core.state.operation.IntentId;

/** The serialized form of {@link Entry.Claim}. */
final class ClaimCodec {
    private ClaimCodec() {}

    static Element write(Entry.Claim claim) {
        return Element.of("claim")
                .with("node", claim.node().value())
                .with("life", claim.incarnation().toString())
                .with("resource", claim.resource().value())
                .with("intent", claim.intent().toString())
                .with("identity", claim.identity())
                .with("at", String.valueOf(claim.at()));
    }

    static Entry.Claim read(Element element, long at) {
        return new Entry.Claim(
                new NodeId(need(element, "node")),
                Incarnation.parse(need(element, "life")),
                new ResourceId(need(element, "resource")),
                IntentId.parse(need(element, "intent")),
                need(element, "identity"),
                at);
    }
}
