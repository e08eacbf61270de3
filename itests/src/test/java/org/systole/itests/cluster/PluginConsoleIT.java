package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.browser.Browser;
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
            try (Browser browser = Browser.start(work, PluginConsoleIT::withoutOtherHosts, Map.of())) {
                user = new ConsoleUser(browser);
                browser.look(1280, 900, false);
                open(access.console());
                user.logIn(DemoAccess.USER, access.password()).click("Plug-ins").sees("(shipped) on all nodes");

                choose(Files.writeString(work.resolve("notes.jar"), "no archive"));
                user.sees("is not a jar file").cannotClick("Execute").click("Cancel");
                choose(RolloutBundles.build(work, "1.0.0", 0));
                user.sees("would activate demo.rollout 1.0.0").execute().sees("cluster-wide: 1.0.0");
                choose(RolloutBundles.build(work, "2.0.0", PADDING));
                user.execute().sees("cluster-wide: 2.0.0");

                inspectNode2().sees("attic").sees("agent ocf:demo:Rollout").inspect("plugins", 1280);
                browser.look(390, 900, true);
                user.inspect("plugins", 390);
                user.click("Roll back").execute().sees("cluster-wide: 1.0.0");

                aViewerChangesNothing();
            }
            assertThat(cluster.require("node1", "systole history audit"))
                    .containsPattern("demo .*plugin install demo.rollout-2.0.0.jar.*done")
                    .containsPattern("demo .*plugin rollback demo.rollout.*done")
                    .containsPattern("vera .*plugin install -.*permission denied");
        }
    }

    private static List<String> withoutOtherHosts(List<String> command) {
        return Stream.concat(command.stream(), Stream.of("--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"))
                .toList();
    }

    /** The console's port opens some seconds after the node has joined. */
    private void open(String url) {
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptions()
                .until(() -> {
                    boolean loaded = user.browser().ask("return document.title").contains("Systole");
                    if (!loaded) {
                        user.browser().open(url);
                    }
                    return loaded;
                });
        user.sees("Nodes online");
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
                .click("Refresh")
                .sees("inspect demo.rollout --node node2");
    }

    private void aViewerChangesNothing() throws InterruptedException {
        user.click("Log out").logIn("vera", "correct horse battery");
        user.cannotClick("Install a plug-in").cannotClick("Roll back");
        assertThat(inspectNode2().sees("***").text()).doesNotContain("attic");
        assertThat(user.browser().ask("""
                const { post } = await import('./orders.js');
                return (await post('api/plugin-install', { run: 'yes' }, 'UEs=')).text""")).contains("permission denied: vera may not change plug-ins");
    }
}
