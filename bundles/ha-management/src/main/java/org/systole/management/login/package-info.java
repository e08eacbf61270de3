/**
 * Who may come in: the users of the cluster, and {@code admin} with the password of this node; the same for every
 * entrance. Exported, with the logins as an OSGi service, for bundles with an entrance of their own. Start reading at
 * {@link org.systole.management.login.Logins}.
 */
@Export
@Version("1.5.0")
package org.systole.management.login;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
