package org.systole.management;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.tools.jconsole.JConsoleContext;
import com.sun.tools.jconsole.JConsoleContext.ConnectionState;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import javax.management.MBeanInfo;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.console.Patience;
import org.systole.management.bean.FakeInstruments;
import org.systole.management.event.FakeConsole;
import org.systole.management.login.FakeAccounts;

/** JConsole without its window: the class behind it, which asks the node all that the window shows. */
class JConsoleTest {
    private static final String CLIENT = "sun.tools.jconsole.ProxyClient";

    @TempDir
    private Path base;

    private Management management;
    private Object client;

    @BeforeEach
    void connect() throws Exception {
        RmiTrustStore.install();
        int port;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
        Files.writeString(base.resolve("management.conf"), "jolokia.port=0\njmx.port=" + port + "\n");
        FakeConsole console = new FakeConsole();
        Calm calm = new Calm(() -> false, Duration.ofMillis(1), Patience.of(10));
        management = new Management(
                new Management.Node(console, new FakeAccounts(), new FakeInstruments()),
                base,
                ManagementFactory::getPlatformMBeanServer,
                calm);
        management.awaitOpen();

        String password = Files.readString(base.resolve("var/admin.password")).strip();
        client = Class.forName(CLIENT)
                .getMethod("getProxyClient", String.class, int.class, String.class, String.class)
                .invoke(null, "127.0.0.1", port, "admin", password);
        // As the window does when "Connect" is pressed; a failure shows in the state alone.
        Method connect = client.getClass().getDeclaredMethod("connect", boolean.class);
        connect.setAccessible(true);
        connect.invoke(client, false);
    }

    @AfterEach
    void end() throws Exception {
        client.getClass().getMethod("disconnect").invoke(client);
        management.end();
    }

    private Object ask(String method) throws Exception {
        return client.getClass().getMethod(method).invoke(client);
    }

    @Test
    void connectsAndShowsMemoryThreadsAndTheCluster() throws Exception {
        assertThat(((JConsoleContext) client).getConnectionState()).isEqualTo(ConnectionState.CONNECTED);

        MemoryMXBean memory = (MemoryMXBean) ask("getMemoryMXBean");
        assertThat(memory.getHeapMemoryUsage().getUsed()).isPositive();

        ThreadMXBean threads = (ThreadMXBean) ask("getThreadMXBean");
        long self = Thread.currentThread().threadId();
        assertThat(threads.getAllThreadIds()).contains(self);
        assertThat(threads.getThreadInfo(self, Integer.MAX_VALUE).getStackTrace())
                .isNotEmpty();
        assertThat(ask("findDeadlockedThreads")).isNull();

        Map<?, ?> beans = (Map<?, ?>)
                client.getClass().getMethod("getMBeans", String.class).invoke(client, "org.systole");
        ObjectName node = new ObjectName("org.systole:type=Node,node=\"node2\"");
        assertThat(beans.containsKey(node)).isTrue();
        assertThat(((MBeanInfo) beans.get(node)).getOperations()).isNotEmpty();
    }
}
