package org.systole.management.bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import javax.management.StandardMBean;
import javax.management.openmbean.CompositeData;
import org.junit.jupiter.api.Test;
import org.systole.core.console.Instruments;
import org.systole.core.console.PluginView;
import org.systole.management.event.FakeConsole;

class PluginsBeanTest {
    private static PluginView view(String state) {
        PluginView.Copy copy = new PluginView.Copy(
                "node1", "1.0.0", "abc", "cluster", state, "/demo.jar", List.of("notifier <b>"), "");
        PluginView.Plugin plugin = new PluginView.Plugin(
                "demo",
                Optional.empty(),
                Optional.empty(),
                true,
                List.of(copy),
                new PluginView.Dependents(List.of(), List.of("night"), List.of()));
        return new PluginView(
                List.of("node1", "node2"),
                List.of(plugin),
                List.of(new PluginView.Rollout("id", "demo", true, false, "on node2")),
                List.of("it differs"));
    }

    private final FakeConsole console = new FakeConsole();
    private final PluginsBean bean = new PluginsBean(
            (Instruments) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {Instruments.class},
                    (proxy, method, arguments) -> view("active")),
            console);

    @Test
    void theViewArrivesAsOpenData() throws Exception {
        StandardMBean open = new StandardMBean(bean, PluginsMXBean.class, true);

        CompositeData file = ((CompositeData[]) open.getAttribute("Files"))[0];

        assertThat(file.getAll(new String[] {"name", "node", "sha256", "state"}))
                .containsExactly("demo", "node1", "abc", "active");
        assertThat(open.getAttribute("ProblemCount")).isEqualTo(1);
        assertThat(open.getAttribute("RolloutInProgress")).isEqualTo(true);
        assertThat(open.getAttribute("LastRollout")).isEqualTo("on node2");
    }

    @Test
    void operationsAreCommandsAndTheJarIsTheirInput() {
        bean.install("UEs=");
        bean.remove("demo", true);
        bean.rollback("demo");
        bean.dryRun("remove", "demo");

        assertThat(console.calls())
                .map(call -> String.join(" ", call.words()) + "|" + call.input())
                .containsExactly(
                        "systole plugin install --base64 -|UEs=",
                        "systole plugin remove demo --yes|",
                        "systole plugin rollback demo|",
                        "systole plugin remove demo --dry-run|");
        assertThatThrownBy(() -> bean.rollback("--help")).isInstanceOf(IllegalArgumentException.class);
    }
}
