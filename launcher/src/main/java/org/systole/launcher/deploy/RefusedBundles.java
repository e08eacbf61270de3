package org.systole.launcher.deploy;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The bundles that must not be deployed: those of the platform, and well-known ones that cannot work in a node. */
final class RefusedBundles {
    private static final String SHELL = "is a Gogo shell, which reads commands from standard input and stops the"
            + " framework when the input ends; a node has no terminal. Use 'systole plugin list' instead";
    private static final String ARIES_CORE = "is Aries JMX, whose MBeans install and stop bundles without the node's"
            + " activation checks and audit trail. Use 'systole plugin' and the node's own MBeans instead";
    private static final String ARIES_WHITEBOARD = "is the Aries JMX whiteboard, which needs an MBeanServer service"
            + " that a node does not register. The plug-in API has its own way to publish MBeans";

    private static final Map<String, String> KNOWN = Map.of(
            "org.apache.felix.gogo.shell", SHELL,
            "org.apache.felix.gogo.jline", SHELL,
            "org.apache.aries.jmx", ARIES_CORE,
            "org.apache.aries.jmx.core", ARIES_CORE,
            "org.apache.aries.jmx.core.whiteboard", ARIES_CORE,
            "org.apache.aries.jmx.whiteboard", ARIES_WHITEBOARD);

    private final Set<String> platform;

    /** @param platform the symbolic names of the distribution's bundles other than plug-ins */
    RefusedBundles(Set<String> platform) {
        this.platform = Set.copyOf(platform);
    }

    /** The reason, beginning with a verb; empty if the bundle may be deployed. */
    Optional<String> reason(String symbolicName) {
        if (platform.contains(symbolicName) || symbolicName.equals(ServiceLoaderMediator.SYMBOLIC_NAME)) {
            return Optional.of("is already part of the core, which can only be updated with a new distribution");
        }
        return Optional.ofNullable(KNOWN.get(symbolicName));
    }
}
