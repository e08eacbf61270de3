/**
 * Lets a plug-in log in users whom the cluster does not store, such as those of a directory. It uses no other package.
 * Start reading at {@link org.systole.api.login.LoginProvider}.
 */
@Export
@Version("1.0.0")
package org.systole.api.login;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
