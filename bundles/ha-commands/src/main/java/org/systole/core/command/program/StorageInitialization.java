package org.systole.core.command.program;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Primitive;
import org.systole.cib.view.Resource;
import org.systole.core.command.session.Pairs;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;

/** Withdraws the permission to create storage from the PVFS2 servers of a file system once they have started. */
record StorageInitialization(Session session, String file) {
    /** A meta attribute, because a changed parameter would restart the server. */
    static final String ATTRIBUTE = "pvfs2-initialize";

    void finish() throws Refusal, UsageError {
        List<Element> servers = Configuration.of(session.cib()).resources().stream()
                .flatMap(Resource::primitives)
                .filter(server -> file.equals(server.parameters().get("fsconfig")))
                .map(Primitive::element)
                .filter(server -> permission(server).isPresent())
                .toList();
        if (servers.isEmpty()) {
            return;
        }
        try {
            if (!session.terminal().way().equals("file")) {
                new CompletionWait(session).await(session.patience(Duration.ofMinutes(5)));
            }
        } finally {
            for (Element server : servers) {
                withdraw(server);
            }
        }
    }

    private void withdraw(Element server) throws Refusal {
        if (ResourceQueries.instances(session, server.id()).stream()
                .anyMatch(instance -> instance.role().equals("Started") && !instance.failed())) {
            session.change(
                    CibRequest.Operation.DELETE,
                    Element.of("nvpair", "id", permission(server).orElseThrow().id()));
        } else {
            session.warn("Warning: " + server.id()
                    + " has not started, and may still initialize an empty disk. Once it runs: systole pvfs2 setup "
                    + file);
        }
    }

    private static Optional<Element> permission(Element server) {
        return new Pairs(server, "meta_attributes", "").pair(ATTRIBUTE);
    }
}
