/**
 * Logins through real PAM against an LDAP server in the nodes' namespaces. It uses the cluster fixture.
 * Start reading at {@code PamLoginIT}.
 */
package org.systole.itests.login;
