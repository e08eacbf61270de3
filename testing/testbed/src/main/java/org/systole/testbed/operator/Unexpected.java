package org.systole.testbed.operator;

/** The cluster is not as its configuration says, or did what nobody asked for; the message says what. */
public final class Unexpected extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Unexpected(String message) {
        super(message);
    }
}
