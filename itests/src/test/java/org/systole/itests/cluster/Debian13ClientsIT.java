package org.systole.itests.cluster;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.TestCluster;

/**
 * Runs the commands of {@link ClientsIT} with Debian 13's clients. These two are the longest cluster tests, and only
 * separate classes run concurrently.
 */
@Tag("cluster")
class Debian13ClientsIT {
    /** The nodes have no systemd. A unit is active if it has a file in /etc and was started. */
    private static final String SYSTEMCTL = """
            install -m 755 /dev/stdin /usr/bin/systemctl <<'END'
            #!/bin/sh
            [ "$1" != --quiet ] || shift
            unit=${2%.service}.service
            case $1 in
            start) test -f /etc/systemd/system/$unit && touch /run/$unit ;;
            stop) rm /run/$unit ;;
            is-active) test -e /run/$unit ;;
            *) test "$1" = daemon-reload ;;
            esac
            END
            touch /run/systole.service
            """;

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void debian13ClientsWork() throws IOException, InterruptedException {
        Debian13 debian = Debian13.build();
        try (TestCluster cluster = ClientsIT.start("clients-13")) {
            debian.install(cluster.bed(), "node1");
            ClientsIT.type(cluster, SYSTEMCTL);
            ClientsIT.runSession(cluster, debian.root(), 13);
        }
    }
}
