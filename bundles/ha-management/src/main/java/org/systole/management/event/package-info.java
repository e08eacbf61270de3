/**
 * What happened: the events of the cluster's journal, and those of this node. Pure but for the watch that takes the
 * views. Exported, with the watch as an OSGi service, for bundles that show events in their own way. Start reading at
 * {@link org.systole.management.event.EventLog}.
 */
@Export
@Version("1.0.0")
package org.systole.management.event;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
