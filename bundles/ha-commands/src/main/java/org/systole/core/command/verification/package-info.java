/**
 * Checks a whole configuration, for {@code systole verify} and {@code crm_verify}.
 * It uses the verifier, the session and the checks of extensions, and changes nothing in the cluster.
 * Start reading at {@link org.systole.core.command.verification.Verification}.
 */
package org.systole.core.command.verification;
