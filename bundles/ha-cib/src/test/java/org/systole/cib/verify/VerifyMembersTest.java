package org.systole.cib.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.cib.verify.Verified.dummy;
import static org.systole.cib.verify.Verified.only;
import static org.systole.cib.verify.Verified.resources;

import org.junit.jupiter.api.Test;
import org.systole.cib.verify.Finding.Severity;

class VerifyMembersTest {
    @Test
    void aRemoteNodeIsAWorker() {
        assertThat(resources("<primitive id='far' class='ocf' provider='pacemaker' type='remote'>"
                        + Verified.MONITOR.formatted("far") + "</primitive>"))
                .noneMatch(finding -> finding.code().equals("left-alone"));
    }

    @Test
    void guestsAreLeftAloneAndWhatContainsThemRuns() {
        only(
                resources(dummy("vm")
                        .replace(
                                "<operations>",
                                "<meta_attributes id='m'><nvpair id='g' name='remote-node' value='guest'/>"
                                        + "</meta_attributes><operations>")),
                Severity.WARNING,
                "left-alone",
                "vm",
                "guest node guest");
    }

    @Test
    void bundlesAreLeftAlone() {
        only(
                resources("<bundle id='web'><podman image='i'/>" + dummy("inside") + "</bundle>"),
                Severity.WARNING,
                "left-alone",
                "web",
                "does not manage bundle resources");
    }

    @Test
    void aConstraintMayNameAWorker() {
        assertThat(Verified.verify(
                        "",
                        "<node id='1' uname='alpha'/><node id='w' uname='w' type='remote'/>",
                        dummy("a"),
                        "<rsc_location id='l' rsc='a' node='w' score='1'/>"))
                .noneMatch(finding -> finding.code().equals("unknown-node"));
    }
}
