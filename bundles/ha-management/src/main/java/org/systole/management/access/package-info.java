/**
 * How clients from outside get to the MBeans: Jolokia over HTTP, and remote JMX on loopback; both with a
 * password, both limited to what {@link org.systole.management.access.AccessRules} allows. The only place for sockets.
 * Start reading there.
 */
package org.systole.management.access;
