package org.systole.core.command.pacemaker;

import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Digest;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;

/** The digests by which a changed parameter is noticed, as configured or with others put over that. */
final class ParameterDigests {
    private ParameterDigests() {}

    static ExitCode print(Session session) throws Refusal, UsageError {
        String id = session.words().need("resource");
        String node = CrmResource.node(session).orElseThrow(() -> new UsageError("--node is required"));
        ResourceTree tree = new ResourceTree(session.cib());
        Element resource = tree.resource(id);
        String uname = session.node(node).value();
        if (!resource.name().equals("primitive")) {
            throw new Refusal(
                    ExitCode.UNIMPLEMENTED,
                    "Only a primitive has parameters; " + id + " is a " + resource.name() + ".");
        }
        Primitive primitive = Configuration.of(
                        session.cib(),
                        EvaluationTime.of(
                                session.clock().instant(), session.clock().getZone()))
                .primitive(new ResourceId(id))
                .orElseThrow(() -> new Refusal(ExitCode.NO_SUCH_OBJECT, "There is no resource '" + id + "'."));
        SortedMap<String, String> parameters =
                new TreeMap<>(primitive.definition().parameters());
        parameters.putAll(AgentCalls.pairs(session.words().operands()));
        String digest = Digest.ofParameters(parameters);
        Element shown = Element.of("parameters");
        for (var parameter : parameters.entrySet()) {
            shown = shown.with(parameter.getKey(), parameter.getValue());
        }
        session.answer(
                digest + " (all parameters)\n" + digest + " (non-private parameters)",
                Element.of("digests", "resource", id, "node", uname, "task", "start", "interval", "0ms")
                        .and(Element.of("digest", "type", "all", "hash", digest).and(shown))
                        .and(Element.of("digest", "type", "nonprivate", "hash", digest)
                                .and(shown)));
        return ExitCode.OK;
    }
}
