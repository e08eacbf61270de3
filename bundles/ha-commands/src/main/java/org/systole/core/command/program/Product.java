package org.systole.core.command.program;

import org.systole.cib.Element;
import org.systole.core.console.ProductVersion;

/** Name and version, as commands print them. */
final class Product {

    static final String VERSION = ProductVersion.VALUE;
    static final String NAME_AND_VERSION = "Systole " + VERSION;

    private Product() {}

    /** As programs ask for it. */
    static Element element() {
        return Element.of("version", "program", "Systole", "version", VERSION)
                .with("author", "")
                .with("build", VERSION)
                .with("features", "");
    }
}
