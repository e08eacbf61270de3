package org.systole.management.access;

import javax.management.InstanceNotFoundException;
import org.jolokia.server.core.request.JolokiaExecRequest;
import org.jolokia.server.core.request.JolokiaObjectNameRequest;
import org.jolokia.server.core.request.JolokiaReadRequest;
import org.jolokia.server.core.request.JolokiaRequest;
import org.jolokia.server.core.service.request.AbstractRequestHandler;

/**
 * Answers "not found" for every name outside the exposed MBeans, as remote JMX does. It does not ask the MBean server,
 * so the answer cannot show whether a hidden MBean exists.
 */
final class HiddenBeanRefusal extends AbstractRequestHandler {
    /** After the other refusals and {@link MissingNameHint}, and before every handler of Jolokia's own. */
    private static final int ORDER = 3;

    private final SystoleRestrictor restrictor = new SystoleRestrictor();

    HiddenBeanRefusal() {
        super("hidden", ORDER);
    }

    @Override
    public boolean canHandle(JolokiaRequest request) {
        return (request instanceof JolokiaReadRequest || request instanceof JolokiaExecRequest)
                && request instanceof JolokiaObjectNameRequest named
                && !named.getObjectName().isPattern()
                && restrictor.isObjectNameHidden(named.getObjectName());
    }

    @Override
    public <R extends JolokiaRequest> Object handleRequest(R request, Object previous)
            throws InstanceNotFoundException {
        throw new InstanceNotFoundException(
                "There is no MBean " + ((JolokiaObjectNameRequest) request).getObjectName() + ".");
    }
}
