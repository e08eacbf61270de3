/**
 * Finds the parameters that plug-ins declare secret, and makes every node mask them. It uses the registry of services
 * and the cluster state. Start reading at {@link org.systole.core.secret.DeclaredSecrets}.
 */
package org.systole.core.secret;
