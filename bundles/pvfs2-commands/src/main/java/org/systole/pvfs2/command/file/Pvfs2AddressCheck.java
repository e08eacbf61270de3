package org.systole.pvfs2.command.file;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Finding.Severity;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.pvfs2.support.Pvfs2Configuration;
import org.systole.pvfs2.support.Pvfs2Configuration.Endpoint;
import org.systole.pvfs2.support.Pvfs2Setting;

/** Compares the address and the port of a PVFS2 server's alias with its parameters and with the address resources. */
record Pvfs2AddressCheck(Pvfs2Resource server, List<Resource> resources, Pvfs2Installation installation) {
    private static final String CODE = "pvfs2-address";

    List<Finding> findings(Pvfs2Setting alias) {
        Optional<Endpoint> endpoint = Pvfs2Configuration.tcpEndpoint(alias);
        if (endpoint.isEmpty()) {
            return List.of(server.refusal(CODE, alias.location() + " has no address tcp://HOST:PORT", "add one"));
        }
        List<Finding> findings = new ArrayList<>();
        String port = server.value("port");
        if (!port.isEmpty() && !port.matches("0*" + endpoint.get().port())) {
            // The server and its clients use the file's port, whatever the resource says.
            String correct = "port=" + endpoint.get().port();
            findings.add(server.refusal(
                            "pvfs2-port",
                            "it has port=" + port + ", but " + alias.location() + " has "
                                    + endpoint.get().port(),
                            Pvfs2Resource.update(server.id(), correct))
                    .repairedBy(Pvfs2Resource.command(server.id(), correct)));
        }
        String host = endpoint.get().host();
        installation.resolver().apply(host).ifPresent(bound -> findings.addAll(checkHost(alias, host, bound)));
        return List.copyOf(findings);
    }

    private List<Finding> checkHost(Pvfs2Setting alias, String host, Set<String> bound) {
        if (bound.isEmpty()) {
            return List.of(server.finding(
                    Severity.WARNING,
                    CODE,
                    server.id() + " cannot start here: the host " + host + " in " + alias.location() + " is unknown",
                    "add it to /etc/hosts on every node"));
        }
        String address = bound.iterator().next();
        String actual = "its address in " + alias.location() + " is " + address;
        List<Finding> findings = new ArrayList<>();
        if (!server.value("ip").isEmpty() && differs(server.value("ip"), bound)) {
            findings.add(server.refusal(
                    CODE,
                    "it has ip=" + server.value("ip") + ", but " + actual,
                    Pvfs2Resource.update(server.id(), "ip=" + address)));
        }
        Optional<Primitive> own = server.members("IPaddr").findFirst();
        if (own.isPresent() && !provides(own.get(), bound) && !isProvided(bound)) {
            findings.add(server.finding(
                    Severity.WARNING,
                    CODE,
                    server.id() + " needs an address that no resource provides: " + actual,
                    "correct that line, or "
                            + Pvfs2Resource.update(own.get().id().value(), "ip=" + address)));
        }
        return List.copyOf(findings);
    }

    private boolean isProvided(Set<String> bound) {
        return resources.stream()
                .flatMap(Resource::primitives)
                .anyMatch(primitive -> primitive.type().startsWith("IPaddr") && provides(primitive, bound));
    }

    private boolean provides(Primitive address, Set<String> bound) {
        String ip = address.parameters().getOrDefault("ip", "");
        return !ip.isEmpty() && !differs(ip, bound);
    }

    private boolean differs(String host, Set<String> bound) {
        return installation
                .resolver()
                .apply(host)
                .filter(addresses -> Collections.disjoint(addresses, bound))
                .isPresent();
    }
}
