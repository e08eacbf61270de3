package org.systole.support;

/**
 * How an agent reports a validation that it could not run. The exit code is that of an unsupported action, so that
 * nothing takes it for a fault of the resource, and the reason tells the two apart.
 */
public final class SkippedValidation {
    private static final int UNIMPLEMENTED = 3;
    private static final String PREFIX = "unchecked: ";

    private SkippedValidation() {}

    /** The reason to return with the exit code 3. */
    public static String reason(String cause) {
        return PREFIX + cause;
    }

    /** Whether a result of {@code validate-all} reports a skipped validation. */
    public static boolean is(int exitCode, String reason) {
        return exitCode == UNIMPLEMENTED && reason.startsWith(PREFIX);
    }
}
