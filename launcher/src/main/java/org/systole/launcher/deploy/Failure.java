package org.systole.launcher.deploy;

import org.systole.boot.NodePlugins.State;

/**
 * Why a file is not in use.
 *
 * @param cause the root cause in words, without the name of the file
 * @param retry whether another attempt may succeed
 */
record Failure(State state, String cause, Retry retry) {
    /** What triggers another attempt, besides a change of the file. */
    enum Retry {
        NEVER,
        /** Any change of other bundles or settings. */
        ON_CHANGE
    }

    static Failure of(String cause) {
        return new Failure(State.FAILED, cause, Retry.ON_CHANGE);
    }

    static Failure refused(String cause) {
        return new Failure(State.REFUSED, cause, Retry.ON_CHANGE);
    }

    static Failure unresolved(String cause) {
        return new Failure(State.UNRESOLVED, cause, Retry.ON_CHANGE);
    }

    /** The failure of a change in which this file has failed. */
    Failure becauseOf(PlugInFile culprit) {
        return refused("with this change, " + problem(culprit.nameAndVersion(), false));
    }

    /** Felix reports a directory that it cannot create without the reason. */
    boolean isExhaustion() {
        return retry != Retry.NEVER
                && (Exhaustion.explains(cause) || cause.matches(".*Unable to create .*directory.*"));
    }

    /** The sentence for the status. */
    String problem(String subject, boolean previousStaysActive) {
        boolean tried = state == State.FAILED || state == State.UNRESOLVED;
        return subject
                + (tried ? " failed to start" : state == State.QUARANTINED ? " is quarantined" : " is refused")
                + (previousStaysActive ? ", so the previous version stays active" : "")
                + ": " + cause;
    }
}
