package org.systole.core.command;

import java.util.Arrays;
import java.util.Optional;

/** Exit codes of the commands; the numbers are those that scripts know from Pacemaker's commands. */
public enum ExitCode {
    OK(0, "success"),
    ERROR(1, "failed, or warnings under --strict"),
    INVALID(2, "invalid value; systole apply --exit-code: differences were found"),
    UNIMPLEMENTED(3, "not supported by Systole"),
    NOT_ALLOWED(4, "permission denied, or --force is required"),
    NOT_INSTALLED(5, "not installed"),
    NOT_CONFIGURED(6, "not configured"),
    NOT_RUNNING(7, "the agent reports that the resource is not running"),
    PROMOTED(8, "the agent reports that the resource is promoted"),
    FAILED_PROMOTED(9, "the agent reports that the resource is promoted and has failed"),
    USAGE(64, "invalid arguments"),
    DATA(65, "invalid input data"),
    NO_INPUT(66, "the input file cannot be read"),
    UNAVAILABLE(69, "the node is too busy to respond"),
    SOFTWARE(70, "internal error in Systole; please report it"),
    CANNOT_CREATE(73, "the output file cannot be written"),
    NO_PERMISSION(77, "this user is not permitted to run the command"),
    CONFIGURATION(78, "the configuration is invalid"),
    NOT_CONNECTED(102, "no node is running here, or it does not respond"),
    OLD(103, "the change was made against an older configuration"),
    NO_SUCH_OBJECT(105, "no such object"),
    NO_QUORUM(106, "this node has no quorum"),
    UNSAFE(107, "refused because it is not safe"),
    EXISTS(108, "the object already exists"),
    MULTIPLE(109, "more than one object matches"),
    EXPIRED(110, "expired"),
    NOT_YET(111, "not yet in effect"),
    UNDETERMINED(112, "cannot be determined"),
    PREVIEW_DIFFERS(120, "the effect differs from the preview of --expect"),
    TIMEOUT(124, "timed out; the request may still complete"),
    DEGRADED(190, "the agent reports that the resource is running but degraded"),
    DEGRADED_PROMOTED(191, "the agent reports that the resource is promoted but degraded");

    private final int number;
    private final String meaning;

    ExitCode(int number, String meaning) {
        this.number = number;
        this.meaning = meaning;
    }

    public int number() {
        return number;
    }

    public String meaning() {
        return meaning;
    }

    /** The code with that number. */
    public static Optional<ExitCode> of(int number) {
        return Arrays.stream(values()).filter(c -> c.number == number).findFirst();
    }
}
