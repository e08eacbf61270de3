/**
 * Serves a JMX connector on one port, with optional TLS, to clients that may know that port under another address.
 * It uses only the JDK's public RMI classes and their documented wire format, and knows nothing about the cluster.
 * Start reading at {@link org.systole.management.rmi.RmiEndpoint}.
 */
package org.systole.management.rmi;
