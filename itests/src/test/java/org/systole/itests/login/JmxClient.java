package org.systole.itests.login;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/**
 * Runs inside a node and keeps JMX connections open. It reads a request from the first named pipe, and responds on the
 * second. A request has three lines: {@code login}, a user and a password; or {@code run}, a user and a command.
 */
public final class JmxClient {
    private final Map<String, JMXConnector> connections = new HashMap<>();

    private JmxClient() {}

    public static void main(String[] pipes) throws IOException {
        JmxClient client = new JmxClient();
        while (true) {
            String response;
            try (BufferedReader in = Files.newBufferedReader(Path.of(pipes[0]), StandardCharsets.UTF_8)) {
                response = client.handle(in.readLine(), in.readLine(), in.readLine());
            } catch (IOException | JMException | RuntimeException e) {
                response = "failed: " + e;
            }
            Files.writeString(Path.of(pipes[1]), response);
        }
    }

    @SuppressWarnings("BanJNDI") // the server is the test's own
    private String handle(String verb, String user, String text) throws IOException, JMException {
        if (verb.equals("login")) {
            JMXServiceURL url = new JMXServiceURL("service:jmx:rmi:///jndi/rmi://127.0.0.1:8779/jmxrmi");
            connections.put(user, JMXConnectorFactory.connect(url, Map.of(JMXConnector.CREDENTIALS, new String[] {
                user, text
            })));
            return "ok";
        }
        return "ok: "
                + connections
                        .get(user)
                        .getMBeanServerConnection()
                        .invoke(
                                new ObjectName("org.systole:type=Cluster"),
                                "runCommand",
                                new Object[] {text},
                                new String[] {String.class.getName()});
    }
}
