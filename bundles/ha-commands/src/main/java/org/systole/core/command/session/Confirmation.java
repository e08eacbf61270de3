package org.systole.core.command.session;

import java.util.Locale;

/** Why a command needs {@code --yes}. The JSON output lists the reasons in {@code data.confirm}. */
public enum Confirmation {
    /** Running resources stop. */
    STOPS,
    FENCES,
    /** The forecast has not finished, so resources may stop, or a node may be fenced. */
    UNKNOWN,
    /** Secrets are missing afterwards. */
    SECRETS,
    /** A service stops and starts again. */
    INTERRUPTS,
    OTHER;

    /** Reports that the command needs a confirmation for this reason. */
    public void report(Session session) {
        session.addConfirmation(this);
    }

    /** The same, and returns whether the command must refuse: it is no dry run, and lacks {@code --yes}. */
    public boolean isLacking(Session session) {
        report(session);
        return !session.words().has("yes") && !session.isDryRun();
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
