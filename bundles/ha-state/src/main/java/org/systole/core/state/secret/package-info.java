/**
 * The rules for stored secrets: what refers to them, which are missing, and who may read them. Pure; uses the state's
 * values. Start reading at {@code SecretReferences}.
 */
package org.systole.core.state.secret;
