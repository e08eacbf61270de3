package org.systole.core.command.session;

import org.systole.cib.Element;
import org.systole.core.console.ProductVersion;

/** Name and version, as commands print them. */
public final class Product {

    public static final String VERSION = ProductVersion.VALUE;
    public static final String NAME_AND_VERSION = "Systole " + VERSION;

    private Product() {}

    /** As programs ask for it. */
    public static Element element() {
        return Element.of("version", "program", "Systole", "version", VERSION)
                .with("author", "")
                .with("build", VERSION)
                .with("features", "");
    }
}
