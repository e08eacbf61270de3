package org.systole.core.controller;

import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.patch.CibPatch;
import org.systole.core.state.ClusterState;

/** The form in which a change of the configuration is replicated. */
public final class ConfigurationPatch {
    private ConfigurationPatch() {}

    /** The patch to the edited {@code <cib>}. It has the next version, unless that document has a later one. */
    public static Element of(ClusterState state, Element edited) {
        Element base = state.configurationDocument();
        CibVersion next = CibVersion.of(base).nextConfiguration();
        CibVersion asked = CibVersion.of(edited);
        CibVersion version = asked.compareTo(next) > 0 ? asked : next;
        return CibPatch.withTreeDigest(
                base,
                base.with("admin_epoch", String.valueOf(version.adminEpoch()))
                        .with("epoch", String.valueOf(version.epoch()))
                        .withChildren(edited.children("configuration").toList()));
    }
}
