package org.systole.stonith.sbd;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.systole.api.fencing.MailboxDriver.Message;

/**
 * The contents of a disk that {@code sbd create} has initialized. Sector 0 is the header. Each slot then has two
 * sectors: a flag with the owner's name, and a mailbox with a command and the sender's name.
 *
 * @param slots the slots that were read, which may be only the first of {@code slotCount}
 */
record SbdLayout(UUID uuid, int sectorSize, int slotCount, Duration messageWait, List<Slot> slots) {
    static final int NAME_LENGTH = 63;

    private static final String MAGIC = "SBD_SBD_";
    private static final int VERSION = 8;
    private static final int SLOT_COUNT = 9;
    private static final int SECTOR_SIZE = 12;
    private static final int MESSAGE_WAIT = 28;
    private static final int MINOR_VERSION = 32;
    private static final int UUID_OFFSET = 33;
    private static final int LONGEST_WAIT = 3600;

    /** By command code. The codes 1 (test) and 4 (exit) do not fence. */
    private static final List<Message> COMMANDS =
            List.of(Message.NONE, Message.NONE, Message.RESET, Message.POWER_OFF, Message.NONE, Message.CRASH_DUMP);

    record Slot(int index, boolean used, String owner, Message message, String sender) {
        int ownerSector() {
            return 1 + 2 * index;
        }

        int mailboxSector() {
            return 2 + 2 * index;
        }
    }

    static SbdLayout parse(ByteBuffer data) throws IOException {
        if (data.limit() < 512 || !text(data, 0).startsWith(MAGIC)) {
            throw new IOException("it has no SBD header. If it is the right disk, initialize it with sbd create");
        }
        if (data.get(VERSION) != 2 || data.get(MINOR_VERSION) < 1) {
            throw new IOException("its SBD header is not of version 2.1. Initialize it again with sbd create");
        }
        int sectorSize = data.getInt(SECTOR_SIZE);
        int wait = data.getInt(MESSAGE_WAIT);
        if (!Set.of(512, 1024, 2048, 4096).contains(sectorSize) || wait < 1 || wait > LONGEST_WAIT) {
            throw new IOException("its SBD header has sector size " + sectorSize + " and msgwait " + wait
                    + "; supported are 512 to 4096 bytes and 1 to " + LONGEST_WAIT + " s");
        }
        int count = Byte.toUnsignedInt(data.get(SLOT_COUNT));
        List<Slot> slots = IntStream.range(0, Math.min(count, (data.limit() / sectorSize - 1) / 2))
                .mapToObj(index -> slot(data, sectorSize, index))
                .toList();
        UUID uuid = new UUID(data.getLong(UUID_OFFSET), data.getLong(UUID_OFFSET + Long.BYTES));
        return new SbdLayout(uuid, sectorSize, count, Duration.ofSeconds(wait), slots);
    }

    private static Slot slot(ByteBuffer data, int sectorSize, int index) {
        int offset = (1 + 2 * index) * sectorSize;
        int command = Byte.toUnsignedInt(data.get(offset + sectorSize));
        Message message = command < COMMANDS.size() ? COMMANDS.get(command) : Message.NONE;
        return new Slot(
                index, data.get(offset) != 0, text(data, offset + 1), message, text(data, offset + sectorSize + 1));
    }

    private static String text(ByteBuffer data, int offset) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < NAME_LENGTH && data.get(offset + i) != 0; i++) {
            text.append((char) Byte.toUnsignedInt(data.get(offset + i)));
        }
        return text.toString();
    }

    static String ownerContent(String name) {
        return "\1" + name;
    }

    static String mailboxContent(Message message) {
        return message == Message.NONE ? "" : (char) COMMANDS.indexOf(message) + "systole";
    }

    /** The number of bytes that the header and all slots occupy. */
    int size() {
        return (1 + 2 * slotCount) * sectorSize;
    }

    Optional<Slot> slotOf(String name) {
        return slots.stream()
                .filter(slot -> slot.used() && slot.owner().equalsIgnoreCase(name))
                .findFirst();
    }
}
