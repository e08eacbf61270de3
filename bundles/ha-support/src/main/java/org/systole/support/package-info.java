/**
 * Small classes that several modules share: a JSON writer, atomic file replacement, daemon threads and a PEM trust
 * store. The package uses only the JDK and is not part of the plug-in API, so a plug-in embeds a private copy.
 * Start reading at any class; they are independent of each other.
 */
package org.systole.support;
