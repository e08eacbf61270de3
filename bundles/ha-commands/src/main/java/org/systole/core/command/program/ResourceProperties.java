package org.systole.core.command.program;

import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;

/** {@code crm_resource --get-property} and {@code --set-property}: the XML attributes of a resource. */
final class ResourceProperties {
    private ResourceProperties() {}

    private static Element resource(Session session) throws Refusal, UsageError {
        return new ResourceTree(session.cib()).resource(session.words().need("resource"));
    }

    static ExitCode get(Session session) throws Refusal, UsageError {
        resource(session).attribute(session.words().need("get-property")).ifPresent(session::println);
        return ExitCode.OK;
    }

    static ExitCode set(Session session) throws Refusal, UsageError {
        Element resource = resource(session);
        String name = session.words().need("set-property");
        if (!name.matches("class|provider|type|template|description")) {
            throw new UsageError("--set-property takes class, provider, type, template or description");
        }
        return session.change(
                CibRequest.Operation.MODIFY,
                Element.of(
                        resource.name(),
                        "id",
                        resource.id(),
                        name,
                        session.words().need("parameter-value")));
    }
}
