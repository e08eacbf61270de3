package org.systole.core.fencing;

/** The driver of a device is not deployed, or cannot provide its metadata. */
final class DriverUnavailableException extends Exception {
    private static final long serialVersionUID = 1L;

    DriverUnavailableException(String message) {
        super(message);
    }
}
