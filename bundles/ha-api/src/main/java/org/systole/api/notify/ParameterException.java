package org.systole.api.notify;

import java.util.Objects;

/** A parameter or a recipient with which a notifier cannot deliver. The message names it and the remedy. */
public final class ParameterException extends IllegalArgumentException {
    /** Stands for the recipient's address in place of a parameter's name. */
    public static final String RECIPIENT = "recipient";

    private static final long serialVersionUID = 1L;

    private final String parameter;

    public ParameterException(String parameter, String message) {
        this(parameter, message, null);
    }

    public ParameterException(String parameter, String message, Throwable cause) {
        super(Objects.requireNonNull(message), cause);
        this.parameter = Objects.requireNonNull(parameter);
    }

    /** The parameter's name, or {@link #RECIPIENT}. */
    public String parameter() {
        return parameter;
    }
}
