package org.systole.stonith.sbd;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Uncached access to disks. A call blocks for as long as the disk does. */
interface BlockAccess {
    /** Returns the first bytes of the disk, or fewer if it is smaller. */
    ByteBuffer read(String disk, int length) throws IOException;

    /** Writes ASCII text, padded with zeros, to exactly one sector. */
    void write(String disk, int sectorSize, int sector, String content) throws IOException, InterruptedException;
}
