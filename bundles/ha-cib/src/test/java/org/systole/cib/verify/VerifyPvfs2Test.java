package org.systole.cib.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.cib.verify.Verified.agent;
import static org.systole.cib.verify.Verified.only;
import static org.systole.cib.verify.Verified.resources;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.verify.Finding.Severity;

class VerifyPvfs2Test {
    @Test
    void pathsAreAbsolute() {
        only(
                resources(agent("a", "PVFS2", "fsconfig", "etc/pvfs2//fs.conf")),
                Severity.ERROR,
                "pvfs2-relative-path",
                "a-p0",
                "use /etc/pvfs2/fs.conf");
    }

    @ParameterizedTest
    @ValueSource(strings = {"serverconfig", "pidfile", "server_path", "check_path", "storage_mount", "metadata_mount"})
    void everyPathThatTheAgentRefusesIsAnErrorThatStillLetsANodeStart(String name) {
        List<Finding> findings = resources(agent("a", "PVFS2", name, "x/y"));

        only(findings, Severity.ERROR, "pvfs2-relative-path", "a-p0", "use /x/y");
        assertThat(Verifier.wasAcceptedByReleases(findings.get(0))).isTrue();
    }

    @Test
    void aRelativePathOfAnotherAgentIsOnlyAWarning() {
        only(resources(agent("a", "Other", "pidfile", "x/y")), Severity.WARNING, "relative-path", "a-p0", "use /x/y");
    }

    @Test
    void aliasesAreExplained() {
        List<Finding> findings = resources(agent("a", "PVFS2", "alias", "virtual1", "port", "3335"));
        assertThat(findings).extracting(Finding::severity).containsOnly(Severity.INFO);
        assertThat(findings.toString()).contains("virtual1_tcp3335");
    }
}
