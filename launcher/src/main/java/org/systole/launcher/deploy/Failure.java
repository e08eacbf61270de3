package org.systole.launcher.deploy;

import org.systole.boot.NodePlugins.State;

/**
 * Why a bundle was not activated.
 *
 * @param cause the root cause in words, without the name of the file
 * @param retry which change may make another attempt succeed
 */
record Failure(State state, String cause, Retry retry) {
    /** What triggers another attempt, besides a change of the file. */
    enum Retry {
        NEVER,
        ON_NEW_SETTINGS,
        ON_NEW_SETTINGS_OR_PLUG_IN
    }

    static Failure of(String cause) {
        return new Failure(State.FAILED, cause, Retry.ON_NEW_SETTINGS);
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
