package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.browser.ConsoleUser;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.RolloutBundles;
import org.systole.testbed.story.DemoAccess;

/** Installs, inspects and rolls back a plug-in in a browser. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class PluginConsoleIT {
    /** In Base64, this is more than the console accepts for any form. */
    private static final int PADDING = 7 << 20;

    private TestCluster cluster;
    private ConsoleUser user;

    @Test
    void anAdministratorManagesAPlugInThatAViewerOnlyInspects(@TempDir Path work) throws Exception {
        try (TestCluster started = TestCluster.start("plugin-console", ClusterSpec.empty(2))) {
            cluster = started;
            DemoAccess access = DemoAccess.open(cluster.bed());
            cluster.require("node1", "echo 'correct horse battery' | systole user add vera viewer");
            cluster.require("node2", "echo 'room = attic' > /var/lib/systole/deploy/demo.RolloutAgent.cfg");
            try (ConsoleUser opened = ConsoleUser.onLoopback(work)) {
                user = opened.open(access.console());
                user.logIn(DemoAccess.USER, access.password()).click("Plug-ins").sees("(shipped) on all nodes");

                choose(Files.writeString(work.resolve("notes.jar"), "no archive"));
                user.sees("notes.jar is not a jar file").cannotClick("Execute").click("Cancel");
                choose(RolloutBundles.build(work, "1.0.0", 0));
                user.sees("would activate demo.rollout 1.0.0").execute().sees("cluster-wide: 1.0.0");
                choose(RolloutBundles.build(work, "2.0.0", PADDING));
                user.execute().sees("cluster-wide: 2.0.0");

                inspectNode2().sees("attic").sees("agent ocf:demo:Rollout").inspect("plugins");
                user.click("Roll back").execute().sees("cluster-wide: 1.0.0");

                aViewerChangesNothing();
            }
            assertThat(cluster.require("node1", "systole history audit"))
                    .containsPattern("demo .*plugin install demo.rollout-2.0.0.jar.*done")
                    .containsPattern("demo .*plugin rollback demo.rollout.*done")
                    .containsPattern("vera .*plugin install a.jar.*permission denied");
        }
    }

    private void choose(Path jar) throws IOException, InterruptedException {
        user.browser()
                .ask("""
                const bytes = Uint8Array.from(atob('%s'), (c) => c.charCodeAt(0));
                const chosen = new DataTransfer();
                chosen.items.add(new File([bytes], '%s'));
                const input = document.getElementById('plugin-file');
                input.files = chosen.files;
                return input.dispatchEvent(new Event('change'))""".formatted(Base64.getEncoder().encodeToString(Files.readAllBytes(jar)), jar.getFileName()));
    }

    /** A site's plug-ins are listed first. Only node2 has the settings file. */
    private ConsoleUser inspectNode2() {
        return user.click("Inspect")
                .sees("inspect demo.rollout --node node1")
                .fill("Node", "node2")
                .sees("inspect demo.rollout --node node2");
    }

    private void aViewerChangesNothing() throws InterruptedException {
        user.click("Log out").logIn("vera", "correct horse battery");
        user.cannotClick("Install a plug-in").cannotClick("Roll back");
        assertThat(inspectNode2().sees("***").text()).doesNotContain("attic");
        assertThat(user.browser().ask("""
                const { commandFields, errorsOf, post } = await import('./model/requests.js');
                const install = commandFields(['plugin', 'install', 'a.jar']);
                return errorsOf((await post('api/upload', install, { upload: 'UEs=' })).result)""")).contains("permission denied: vera may not change plug-ins");
    }
}
