package org.systole.core.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The machine's watchdog: {@code watchdog DEVICE [SECONDS]} in {@code ha.cf}. The seconds are needed only where the
 * kernel does not tell them.
 *
 * @param device the device, such as {@code /dev/watchdog}
 * @param timeout how long after it was fed last it resets the machine
 * @param nowayout whether it cannot be stopped once it runs, so that it resets the machine also after the node has left
 *     in order
 */
public record WatchdogSettings(Path device, Duration timeout, boolean nowayout) {
    /** What a node needs besides, at most, from the moment the last message reached the others. */
    private static final Duration MARGIN = Duration.ofSeconds(5);

    /** Of the second watchdog device the kernel tells nothing under the name of the first. */
    private static final Path KERNEL = Path.of("/sys/class/watchdog");

    /**
     * After this time without a word a node with this watchdog is certainly off: it takes up to a deadtime until it
     * notices that it is alone, and what is known for longer than another does not feed, whether its process slept or
     * its controller was busy meanwhile.
     */
    public Duration certainlyOff(Duration deadtime) {
        return timeout.plus(deadtime.multipliedBy(2)).plus(MARGIN);
    }

    /** @throws BadSettings if nobody says how long the device waits, or two say different things */
    static WatchdogSettings of(String where, Path device, Optional<Duration> given) throws BadSettings {
        return of(where, device, given, KERNEL);
    }

    static WatchdogSettings of(String where, Path device, Optional<Duration> given, Path kernel) throws BadSettings {
        if (!Files.exists(device)) {
            throw BadSettings.temporary(where + "watchdog " + device
                    + " does not exist; load its driver or, if there is no hardware watchdog, run: modprobe softdog");
        }
        Optional<Duration> told = told(device, kernel);
        if (told.isEmpty() && given.isEmpty()) {
            throw new BadSettings(where + "the kernel does not report the timeout of watchdog " + device
                    + "; specify it: watchdog " + device + " SECONDS");
        }
        if (told.isPresent() && given.isPresent() && !told.get().equals(given.get())) {
            throw new BadSettings(where + "watchdog " + device + " is configured with a timeout of "
                    + given.get().toSeconds()
                    + " s, but the kernel reports " + told.get().toSeconds()
                    + " s; set the driver's timeout, or remove the seconds");
        }
        return new WatchdogSettings(
                device,
                told.orElseGet(given::get),
                read(device, kernel, "nowayout").equals("1"));
    }

    private static Optional<Duration> told(Path device, Path kernel) {
        String text = read(device, kernel, "timeout");
        return text.matches("[1-9][0-9]{0,5}")
                ? Optional.of(Duration.ofSeconds(Long.parseLong(text)))
                : Optional.empty();
    }

    /** What the kernel tells of the device; empty where it does not. */
    private static String read(Path device, Path kernel, String what) {
        String name = device.getFileName().toString();
        Path file = kernel.resolve(name.equals("watchdog") ? "watchdog0" : name).resolve(what);
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            // An old kernel, or no device of its kind: then ha.cf has to tell.
            return "";
        }
    }
}
