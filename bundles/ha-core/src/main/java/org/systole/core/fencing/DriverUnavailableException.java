package org.systole.core.fencing;

/** The driver of a device is not deployed, or cannot provide its metadata. */
public final class DriverUnavailableException extends Exception {
    private static final long serialVersionUID = 1L;

    public DriverUnavailableException(String message) {
        super(message);
    }
}
