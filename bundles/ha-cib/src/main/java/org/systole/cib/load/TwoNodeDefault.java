package org.systole.cib.load;

import org.systole.cib.Element;

/** A new cluster of two nodes starts in two-node mode, unless its initial configuration sets the option itself. */
public final class TwoNodeDefault {
    private static final String OPTION = "two-node";

    private TwoNodeDefault() {}

    public static Element apply(Element cib, int nodes) {
        return nodes == 2 ? InitialOptions.setIfAbsent(cib, OPTION, "true") : cib;
    }
}
