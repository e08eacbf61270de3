package org.systole.api.fencing;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * A driver that runs programs which may or may not cut power. If a device is not known to cut power, {@code ON} could
 * reconnect a node that still runs, so the core reboots through this interface instead. A driver for a power switch
 * does not need it. The rules for threads, time limits and retries are those of {@link FencingDriver#fence}.
 */
@ConsumerType
public interface RebootingDriver extends FencingDriver {
    /**
     * Runs the device's own reboot action, and never its {@code on} action.
     *
     * @param request {@code OFF} to fence the node at its only plug; {@code ON} to finish a reboot at those plugs that
     *     an earlier request has switched off
     * @return as for {@link FencingDriver#fence} with this request; a completed reboot counts as off, and is unverified
     *     unless the plug was read as off
     * @throws InterruptedException when the core gives up waiting
     */
    Outcome reboot(Request request) throws InterruptedException;
}
