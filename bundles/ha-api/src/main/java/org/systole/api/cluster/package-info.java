/**
 * Read-only access to the state of the cluster, and notification of its changes. It uses no other package.
 * Start reading at {@link org.systole.api.cluster.ClusterStateService}.
 */
@Export
@Version("1.1.0")
package org.systole.api.cluster;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
