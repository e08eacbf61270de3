package org.systole.core.command.program;

import java.util.Optional;
import org.systole.cib.Element;

/** Name and version, as commands print them. */
final class Product {
    static final String NAME = "systole";
    static final String VERSION = version();
    static final String NAME_AND_VERSION = "Systole " + VERSION;

    private Product() {}

    /** As programs ask for it. */
    static Element element() {
        return Element.of("version", "program", "Systole", "version", VERSION)
                .with("author", "")
                .with("build", VERSION)
                .with("features", "");
    }

    /** From the jar's manifest; a class directory has none. */
    private static String version() {
        return Optional.ofNullable(Product.class.getPackage().getImplementationVersion())
                .orElse("0.1.0");
    }
}
