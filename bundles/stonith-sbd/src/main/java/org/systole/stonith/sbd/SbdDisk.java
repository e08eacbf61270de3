package org.systole.stonith.sbd;

import java.io.IOException;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.systole.api.fencing.MailboxDriver.Message;

/** Reads and writes the slots of one disk. */
record SbdDisk(BlockAccess access, String path) {
    /** With 512-byte sectors, this holds the slots of all but very large clusters. */
    private static final int FIRST_READ = 64 * 1024;

    private static final int PREFERRED_SLOTS = 31;

    /** One node's slot as it was read. */
    record Mailbox(SbdLayout layout, SbdLayout.Slot slot) {
        /** A sender whose configuration differs from the target's gets another id, and so confirms nothing. */
        String id(int quorum) {
            return layout.uuid() + "/" + quorum + "/" + slot.owner().toLowerCase(Locale.ROOT);
        }
    }

    SbdLayout readAll() throws IOException {
        return SbdLayout.parse(access.read(path, readStart().size()));
    }

    private SbdLayout readStart() throws IOException {
        return SbdLayout.parse(access.read(path, FIRST_READ));
    }

    private Optional<Mailbox> find(String node) throws IOException {
        SbdLayout start = readStart();
        SbdLayout layout = start;
        // With 4 KiB sectors, the first read does not cover the preferred slots, and all slots take 2 MiB.
        for (int slots : new int[] {Math.min(PREFERRED_SLOTS + 1, start.slotCount()), start.slotCount()}) {
            if (layout.slotOf(node).isEmpty() && layout.slots().size() < slots) {
                layout = SbdLayout.parse(access.read(path, (1 + 2 * slots) * start.sectorSize()));
            }
        }
        SbdLayout found = layout;
        return found.slotOf(node).map(slot -> new Mailbox(found, slot));
    }

    Mailbox mailbox(String node) throws IOException {
        return find(node).orElseThrow(() -> new IOException("it has no slot for " + node));
    }

    /** If two nodes claim the same slot at once, the loser claims another one at its next poll. */
    Mailbox findOrAllocate(String node) throws IOException, InterruptedException {
        Optional<Mailbox> existing = find(node);
        if (existing.isPresent()) {
            return existing.get();
        }
        if (!node.matches("[!-~]{1," + SbdLayout.NAME_LENGTH + "}")) {
            throw new IOException("a slot name has at most " + SbdLayout.NAME_LENGTH
                    + " ASCII characters and no spaces;" + " map " + node + " to such a name in pcmk_host_map");
        }
        SbdLayout layout = readAll();
        int preferred = Math.floorMod(node.hashCode(), PREFERRED_SLOTS);
        SbdLayout.Slot free = layout.slots().stream()
                .filter(slot -> !slot.used())
                .min(Comparator.comparingInt(slot -> Math.abs(slot.index() - preferred)))
                .orElseThrow(() -> new IOException("it has no free slot. Initialize it again with sbd create"));
        access.write(path, layout.sectorSize(), free.ownerSector(), SbdLayout.ownerContent(node));
        return mailbox(node);
    }

    /** Returns the mailbox as it is read back. */
    Mailbox write(Mailbox mailbox, Message message) throws IOException, InterruptedException {
        access.write(
                path, mailbox.layout().sectorSize(), mailbox.slot().mailboxSector(), SbdLayout.mailboxContent(message));
        return mailbox(mailbox.slot().owner());
    }
}
