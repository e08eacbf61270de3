package org.systole.cib.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.cib.PacemakerTools;

/** Every parameter that one of Debian's agents describes as a password, key or token is masked. */
@Tag("slow")
class DebianSecretNamesTest {
    private static final Pattern PARAMETER =
            Pattern.compile("(?s)<parameter name=\"([^\"]+)\".*?<shortdesc[^>]*>([^<]*)");
    private static final Pattern SECRET =
            Pattern.compile("(?i)passw|passphrase|secret|token|cookie|(api|access|kg) key");
    private static final Pattern REFERENCE = Pattern.compile("(?i)script|file|path|sudo|reuse|method|use_empty");

    @Test
    @Timeout(300)
    void masksTheSecretsOfAllAgents(@TempDir Path directory) throws IOException {
        assumeTrue(
                Files.exists(Path.of("/usr/sbin/fence_dummy"))
                        && Files.exists(Path.of("/usr/lib/ocf/resource.d/heartbeat/proftpd")),
                "needs fence-agents and resource-agents");
        // The scripts contain their metadata as text.
        String metadata = PacemakerTools.run(
                        directory,
                        "sh",
                        "-c",
                        "(cat /usr/lib/ocf/resource.d/*/* /usr/lib/stonith/plugins/external/*;"
                                + " for agent in /usr/sbin/fence_*; do case $agent in *_manual|*_legacy) ;; *) $agent -o metadata;; esac;"
                                + " done) < /dev/null | tr -cd '[:print:]'")
                .output();

        assertThat(PARAMETER
                        .matcher(metadata)
                        .results()
                        .filter(found -> SECRET.matcher(found.group(2)).find()
                                && !REFERENCE
                                        .matcher(found.group(1) + found.group(2))
                                        .find())
                        .map(found -> found.group(1))
                        .distinct())
                .contains("apikey", "test_pass", "hexadecimal_kg")
                .filteredOn(name -> !Secrets.inClear(name, "@x"))
                .isEmpty();
    }
}
