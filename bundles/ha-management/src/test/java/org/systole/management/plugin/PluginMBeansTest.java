package org.systole.management.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import javax.management.Attribute;
import javax.management.AttributeNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.systole.api.monitoring.PluginMBean;

public class PluginMBeansTest {
    private static final Map<String, String> CHAT = Map.of(PluginMBean.NAME, "Chat");

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final PluginMBeans beans = new PluginMBeans(() -> server, Duration.ofSeconds(2));
    private final ObjectName name = new ObjectName("org.systole.plugin:type=Chat");

    PluginMBeansTest() throws JMException {}

    public interface ChatMXBean {
        long getSent();

        void setSent(long sent);

        void reset();
    }

    private record Chat(LongSupplier sent) implements PluginMBean, ChatMXBean {
        @Override
        public long getSent() {
            return sent.getAsLong();
        }

        @Override
        public void setSent(long value) {}

        @Override
        public void reset() {}
    }

    @Test
    void onlyReadingIsExposed() throws JMException {
        beans.addMBean(new Chat(() -> 7), CHAT);

        assertThat(server.getAttribute(name, "Sent")).isEqualTo(7L);
        assertThat(server.getAttributes(name, new String[] {"Sent"})).containsExactly(new Attribute("Sent", 7L));
        assertThat(server.getMBeanInfo(name).getOperations()).isEmpty();
        assertThat(server.getMBeanInfo(name).getAttributes()[0].isWritable()).isFalse();
        assertThatThrownBy(() -> server.getAttribute(name, "Other")).isInstanceOf(AttributeNotFoundException.class);
        assertThatThrownBy(() -> server.invoke(name, "reset", null, null)).hasMessageContaining("read-only");
        assertThatThrownBy(() -> server.setAttribute(name, new Attribute("Sent", 1L)))
                .hasMessageContaining("read-only");
    }

    @Test
    void anUpdateTakesOverWhenTheOldVersionIsRemoved() throws JMException {
        Chat old = new Chat(() -> 1);
        Chat updated = new Chat(() -> 2);
        Chat failedUpdate = new Chat(() -> 3);
        beans.addMBean(old, CHAT);
        beans.addMBean(failedUpdate, CHAT);
        beans.removeMBean(failedUpdate);
        beans.addMBean(updated, CHAT);
        assertThat(server.getAttribute(name, "Sent")).isEqualTo(1L);

        beans.removeMBean(old);
        assertThat(server.getAttribute(name, "Sent")).isEqualTo(2L);

        beans.removeMBean(updated);
        assertThat(server.isRegistered(name)).isFalse();
    }

    @Test
    void aGetterThatHangsOrThrowsGivesAnError() {
        CompletableFuture<Long> value = new CompletableFuture<>();
        beans.addMBean(new Chat(value::join), CHAT);

        assertThatThrownBy(() -> server.getAttribute(name, "Sent")).hasMessageContaining("did not respond within");
        value.completeExceptionally(new ArithmeticException("by zero"));
        assertThatThrownBy(() -> server.getAttribute(name, "Sent"))
                .hasMessageContaining("by zero")
                .hasRootCauseInstanceOf(IllegalStateException.class);
    }

    @Test
    void aServiceWithoutAValidNameOrInterfaceIsLeftOut() {
        PluginMBean noInterface = new PluginMBean() {};
        beans.addMBean(new Chat(() -> 1), Map.of());
        beans.addMBean(new Chat(() -> 1), Map.of(PluginMBean.NAME, "a,b=*"));
        beans.addMBean(noInterface, CHAT);
        beans.removeMBean(noInterface);

        assertThat(server.getDomains()).doesNotContain(PluginMBeans.DOMAIN);
    }
}
