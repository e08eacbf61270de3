package org.systole.cli.comparison;

/** Pacemaker gave no plan for a CIB. The message says why, and quotes nothing from the CIB. */
public final class NoPlanException extends Exception {
    private static final long serialVersionUID = 1L;

    NoPlanException(String message) {
        super(message);
    }
}
