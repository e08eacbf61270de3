package org.systole.stonith.sbd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SbdLayoutTest {
    @Test
    void aDamagedOrTruncatedDiskIsRejectedOrHasOnlySlotsInsideIt() {
        Random random = new Random(1);
        int rejected = 0;
        for (int round = 0; round < 2000; round++) {
            byte[] disk = MemoryDisks.formatted(round);
            disk[random.nextInt(50)] = (byte) random.nextInt();
            disk[512 * random.nextInt(9)] = (byte) random.nextInt();
            int length = random.nextInt(disk.length);
            try {
                SbdLayout layout = SbdLayout.parse(ByteBuffer.wrap(disk, 0, length));
                assertThat(layout.messageWait()).isPositive();
                assertThat(layout.slots()).allMatch(slot -> (slot.mailboxSector() + 1) * layout.sectorSize() <= length);
            } catch (IOException e) {
                rejected++;
            }
        }
        assertThat(rejected).isBetween(200, 1800);
    }
}
