package org.systole.core.fencing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.fencing.MailboxDriver.Message;
import org.systole.support.SimulatedMachine;

/**
 * Resets this machine through the kernel ({@code b} in {@code /proc/sysrq-trigger}, Linux' admin-guide/sysrq): at once,
 * without unmounting or waiting for anything, as a power switch would.
 */
public final class MachineReset {
    private static final Logger log = LoggerFactory.getLogger(MachineReset.class);
    private static final Path TRIGGER = SimulatedMachine.proc().resolve("sysrq-trigger");

    private final Path trigger;

    MachineReset(Path trigger) {
        this.trigger = trigger;
    }

    public static MachineReset local() {
        return new MachineReset(TRIGGER);
    }

    /**
     * Resets it; returns only where that cannot be done, as in a container.
     *
     * @return why the machine still runs, in a sentence
     */
    public String now(String why) {
        return now(Message.RESET, why);
    }

    /** The same, but powers the machine off or crashes its kernel if the message says so. */
    public String now(Message message, String why) {
        String key = switch (message) {
            case POWER_OFF -> "o";
            case CRASH_DUMP -> "c";
            case RESET, NONE -> "b";
        };
        log.error("SY-1504 Resetting this machine now: {}.", why);
        try {
            Files.write(trigger, key.getBytes(StandardCharsets.US_ASCII), StandardOpenOption.WRITE);
            return trigger + " was written, but this machine is still running";
        } catch (IOException e) {
            return "this machine cannot be reset: " + e.getMessage();
        }
    }
}
