package org.systole.api.monitoring;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Marks a service as an MBean. The service object must also implement a public interface whose name ends in
 * {@code MXBean}, or be an MBean in another way that JMX defines.
 *
 * <p>While the service is registered, its attributes can be read as {@code org.systole.plugin:type=NAME}, over JMX and
 * Jolokia, by every user who may read the cluster. Operations, setters and notifications are not exposed, because they
 * would bypass the roles and the audit log. Getters are called concurrently, and have two seconds to return.
 */
@ConsumerType
public interface PluginMBean {
    /** Service property, mandatory, {@code String}: letters, digits, dots, hyphens and underscores. */
    String NAME = "org.systole.mbean.name";
}
