/**
 * Lets a plug-in publish Prometheus metrics and MBeans through the node's own ports. It uses no other package.
 * Start reading at {@link org.systole.api.monitoring.MetricSource}.
 */
@Export
@Version("1.0.0")
package org.systole.api.monitoring;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
