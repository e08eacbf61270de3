package org.systole.core.console;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;
import org.systole.core.model.Role;

/**
 * The cluster as this node knows it, and every operator's command. An OSGi service of the node; thread-safe.
 */
@ProviderType
public interface Console {
    /** The newest view; never blocks on the cluster, costs about a millisecond. */
    ClusterView view();

    /** The same as {@link Insight#onChange}, for {@link #view}. */
    default AutoCloseable onChange(Runnable listener) {
        return () -> {};
    }

    /**
     * Runs a command to its end, as the command line would: same words, same rights, same audit record.
     *
     * <p>Waits for the cluster where the command does, up to its {@code --timeout}; call it from a thread that may
     * wait. Files are not at hand here, and a command that needs one refuses; {@code -} is the call's input.
     */
    Reply run(Call call);

    /** The same for a command that reads one large file, whatever it calls it. The caller deletes the file. */
    default Reply runWithFile(Call call, Path file) {
        return run(call);
    }

    /**
     * A command line.
     *
     * @param words the program first
     * @param user who asks, as authenticated; for the audit
     * @param way by which way, such as {@code jmx}; for the audit
     * @param from the address it came from; empty for this process. For the audit
     * @param input what stands on its standard input; empty for nothing
     * @param role of a user whom a login provider has authenticated; empty for the users that the cluster knows
     */
    record Call(List<String> words, String user, String way, String from, String input, Optional<Role> role) {
        public Call {
            words = List.copyOf(words);
            Objects.requireNonNull(user);
            Objects.requireNonNull(way);
            Objects.requireNonNull(from);
            Objects.requireNonNull(input);
            Objects.requireNonNull(role);
        }

        /** By a user that the cluster knows. */
        public Call(List<String> words, String user, String way, String from, String input) {
            this(words, user, way, from, input, Optional.empty());
        }

        public Call withRole(Role external) {
            return new Call(words, user, way, from, input, Optional.of(external));
        }

        /** Without input. */
        public Call(List<String> words, String user, String way, String from) {
            this(words, user, way, from, "");
        }

        /** From this process. */
        public Call(List<String> words, String user, String way) {
            this(words, user, way, "");
        }
    }

    /**
     * What came of it.
     *
     * @param exitCode 0 when it was done; the numbers of {@code docs/reference/commands.md}
     * @param output what it printed
     * @param errors what it printed to the standard error
     */
    record Reply(int exitCode, String output, String errors) {
        public Reply {
            Objects.requireNonNull(output);
            Objects.requireNonNull(errors);
        }
    }
}
