/**
 * Text that people write for the product: settings, configurations, secrets. For every bundle that reads such files.
 * Start reading at {@link org.systole.api.text.FileText}.
 */
@Export
@Version("1.1.0")
package org.systole.api.text;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
