/**
 * {@code systole migrate}: passes running services from Pacemaker to Systole, and back. It drives both only through
 * their commands and systemd, and reaches the other nodes with SSH. Start reading at {@code Migration}, or at
 * {@code Replay} for the comparison on saved scheduler inputs.
 */
package org.systole.cli.migrate;
