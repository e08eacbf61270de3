package org.systole.core.command.program;

import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;

/** {@code crm_resource --delete}: takes a resource out of the configuration; what runs of it is stopped then. */
final class ResourceRemoval {
    private ResourceRemoval() {}

    static ExitCode delete(Session session) throws Refusal, UsageError {
        String id = session.words().need("resource");
        Element resource = new ResourceTree(session.cib()).resource(id);
        String type = session.words()
                .value("resource-type")
                .orElseThrow(() -> new UsageError("specify the type of " + id + ": -t " + resource.name()));
        if (!type.equals(resource.name())) {
            session.remark(id + " is not a " + type + " but a " + resource.name() + "; nothing was deleted.");
            return ExitCode.OK;
        }
        return session.change(Operation.DELETE, Element.of(resource.name(), "id", resource.id()));
    }
}
