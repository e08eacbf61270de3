package org.systole.management.access;

import java.util.Optional;
import java.util.stream.Stream;
import javax.management.InstanceNotFoundException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jolokia.server.core.request.JolokiaExecRequest;
import org.jolokia.server.core.request.JolokiaObjectNameRequest;
import org.jolokia.server.core.request.JolokiaReadRequest;
import org.jolokia.server.core.request.JolokiaRequest;
import org.jolokia.server.core.service.request.AbstractRequestHandler;

/** Answers a request for a node or resource that exists under another name: in quotes, or with another type. */
final class MissingNameHint extends AbstractRequestHandler {
    /** After the refusals, and before every handler of Jolokia's own. */
    private static final int ORDER = 2;

    private final MBeanServer server;

    MissingNameHint(MBeanServer server) {
        super("hint", ORDER);
        this.server = server;
    }

    @Override
    public boolean canHandle(JolokiaRequest request) {
        return (request instanceof JolokiaReadRequest || request instanceof JolokiaExecRequest)
                && suggestion(((JolokiaObjectNameRequest) request).getObjectName())
                        .isPresent();
    }

    @Override
    public <R extends JolokiaRequest> Object handleRequest(R request, Object previous)
            throws InstanceNotFoundException {
        ObjectName missing = ((JolokiaObjectNameRequest) request).getObjectName();
        throw new InstanceNotFoundException("There is no MBean " + missing + "."
                + suggestion(missing)
                        .map(name -> " Did you mean " + name + "? In a URL, write "
                                + name.toString().replace("\"", "%22"))
                        .orElse(""));
    }

    private Optional<ObjectName> suggestion(ObjectName missing) {
        if (missing.isPattern() || !AccessRules.ours(missing) || server.isRegistered(missing)) {
            return Optional.empty();
        }
        return Stream.of("node", "resource")
                .filter(key -> missing.getKeyProperty(key) != null)
                .flatMap(key -> {
                    String given = missing.getKeyProperty(key);
                    String quoted = given.startsWith("\"") ? given : ObjectName.quote(given);
                    return server.queryNames(null, null).stream()
                            .filter(name -> AccessRules.ours(name) && quoted.equals(name.getKeyProperty(key)));
                })
                .findFirst();
    }
}
