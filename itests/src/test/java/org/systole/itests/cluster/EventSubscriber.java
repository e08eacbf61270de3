package org.systole.itests.cluster;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Semaphore;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/**
 * A plain JMX client without timeouts, which calls nothing while it waits for notifications. It prints each event, and
 * each notification about its connection. Its arguments are {@code HOST:PORT}, a user and a password.
 */
final class EventSubscriber {
    private final ObjectName events = new ObjectName("org.systole:type=Events");
    private final Semaphore interruptions = new Semaphore(0);
    private long last;

    private EventSubscriber() throws JMException {}

    @SuppressWarnings("BanJNDI") // the server is the test's own
    public static void main(String[] words) throws IOException, JMException, InterruptedException {
        JMXServiceURL url = new JMXServiceURL("service:jmx:rmi:///jndi/rmi://" + words[0] + "/jmxrmi");
        try (JMXConnector connector =
                JMXConnectorFactory.connect(url, Map.of(JMXConnector.CREDENTIALS, new String[] {words[1], words[2]}))) {
            new EventSubscriber().follow(connector);
        }
    }

    private void follow(JMXConnector connector) throws IOException, JMException, InterruptedException {
        MBeanServerConnection server = connector.getMBeanServerConnection();
        connector.addConnectionNotificationListener(
                (notification, handback) -> {
                    System.out.println("noticed " + System.currentTimeMillis() + " " + notification.getType());
                    interruptions.release();
                },
                null,
                null);
        last = (Long) server.getAttribute(events, "LastEvent");
        server.addNotificationListener(
                events,
                (notification, handback) ->
                        print(notification.getSequenceNumber(), notification.getType(), notification.getUserData()),
                null,
                null);
        System.out.println("subscribed " + last);
        interruptions.acquire();
        Object missed = server.invoke(events, "eventsSince", new Object[] {last}, new String[] {"long"});
        for (CompositeData event : (CompositeData[]) missed) {
            print((Long) event.get("id"), event.get("type"), event.get("object"));
        }
        interruptions.acquire(Integer.MAX_VALUE);
    }

    private static void print(long id, Object type, Object object) {
        System.out.println("event " + id + " " + type + " " + object);
    }
}
