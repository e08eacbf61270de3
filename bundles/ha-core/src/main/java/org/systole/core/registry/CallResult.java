package org.systole.core.registry;

import java.util.Optional;

/**
 * How a call into a plug-in ended.
 *
 * @param value present if the call returned
 * @param failure present if it threw
 * @param reason why there is no value; never contains the message of an exception, which may contain a secret
 */
public record CallResult<T>(End end, Optional<T> value, Optional<Throwable> failure, String reason) {
    /** Only {@code SUSPENDED} and {@code NOT_STARTED} guarantee that the call had no effect. */
    public enum End {
        RETURNED,
        THREW,
        /** The call was interrupted at its deadline, and may still be running. */
        TIMED_OUT,
        /** The call was interrupted because its result is no longer needed, and may still be running. */
        CANCELLED,
        /** Such a call has ended the process of a node. */
        SUSPENDED,
        /** No thread is available, too many earlier calls have not returned, or it was cancelled in time. */
        NOT_STARTED
    }

    static <T> CallResult<T> returned(T value) {
        return new CallResult<>(End.RETURNED, Optional.of(value), Optional.empty(), "");
    }

    static <T> CallResult<T> threw(Throwable failure) {
        String reason = "failed with " + failure.getClass().getName();
        return new CallResult<>(End.THREW, Optional.empty(), Optional.of(failure), reason);
    }

    static <T> CallResult<T> without(End end, String reason) {
        return new CallResult<>(end, Optional.empty(), Optional.empty(), reason);
    }
}
