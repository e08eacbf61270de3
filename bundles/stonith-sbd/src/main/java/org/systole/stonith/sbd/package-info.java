/**
 * Fencing through one to three shared disks, in the format of the {@code sbd} program. It uses only the plug-in API.
 * Start reading at {@link org.systole.stonith.sbd.SbdDriver}.
 */
package org.systole.stonith.sbd;
