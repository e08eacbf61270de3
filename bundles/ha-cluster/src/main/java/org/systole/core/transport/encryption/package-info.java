/**
 * Encrypts and authenticates what nodes send to each other, rejects replays, and rotates the keys. It knows neither
 * JGroups nor the cluster's members. Start reading at {@code SealedBox}.
 */
package org.systole.core.transport.encryption;
