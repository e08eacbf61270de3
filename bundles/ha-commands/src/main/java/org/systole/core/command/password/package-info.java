/**
 * Passwords of the cluster's users: what can be one, and what is kept of them. Uses the JDK alone. Start reading at
 * {@link org.systole.core.command.password.PasswordDigest}.
 */
package org.systole.core.command.password;
