package org.systole.boot;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The plug-ins of this node. The launcher registers this OSGi service before {@link NodeProcess}, when the plug-ins
 * that were present at the start, including those of the cluster, are active or have failed. All methods are
 * thread-safe.
 *
 * <p>One bundle of each symbolic name is active. {@link Origin#LOCAL} takes precedence over {@link Origin#CLUSTER},
 * and that over {@link Origin#SHIPPED}, whatever their versions. The others are {@link State#OVERRIDDEN}. If the
 * preferred one fails, the one that was active stays active; at a start, the next one in that order is activated.
 *
 * <p>The launcher creates the directory {@code deploy/cluster} but never deploys its files.
 */
@ProviderType
public interface NodePlugins {
    /** A property of a deployed service: the IDs of its bundle's older copies that are still installed, as a list. */
    String REPLACES = "org.systole.replaces";

    /** Where a plug-in comes from, in order of precedence. */
    enum Origin {
        /** A file directly in the node's {@code deploy} directory. */
        LOCAL,
        /** Stored by {@link NodePlugins#change}. */
        CLUSTER,
        /** Part of the distribution. */
        SHIPPED
    }

    /** What has become of a plug-in file. */
    enum State {
        /** In use. */
        ACTIVE,
        /** Being activated; its services are not in use yet. */
        STARTING,
        /** Not in use because another file with the same symbolic name takes precedence. This is no problem. */
        OVERRIDDEN,
        /** Needs a package or capability that nothing provides. Retried when another plug-in changes. */
        UNRESOLVED,
        /** Its activation failed or exceeded the time limit. */
        FAILED,
        /** Not activated because the node's process died while activating it. */
        QUARANTINED,
        /** Not a bundle, or a bundle that must not run in a node. */
        REFUSED
    }

    /**
     * A service of the plug-in API.
     *
     * @param type {@code agent}, {@code fencing} or {@code notifier}
     * @param name as the configuration refers to it, such as {@code ocf:heartbeat:IPaddr2} or {@code webhook}
     */
    record Service(String type, String name) {}

    /**
     * One plug-in file. A failed update and the version that stays active are two entries, and may have the same file.
     *
     * @param symbolicName the file name if the file is not a bundle
     * @param version in OSGi syntax; empty if the file is not a bundle
     * @param sha256 of the jar, in lower-case hexadecimal; empty if the file cannot be read
     * @param services sorted; empty unless the plug-in is active
     * @param problem one sentence that names the file and the root cause; also in
     *     {@link NodeProcess#deploymentProblems}
     */
    record Plugin(
            String symbolicName,
            String version,
            String sha256,
            Path file,
            Origin origin,
            State state,
            List<Service> services,
            Optional<String> problem) {
        /** Copies the list. */
        public Plugin {
            services = List.copyOf(services);
        }
    }

    /**
     * What a jar says about itself.
     *
     * @param symbolicName empty if the file is not a bundle
     * @param version empty if the file is not a bundle
     * @param sha256 empty if the file cannot be read
     * @param refusal why the file cannot be a plug-in, as a predicate without the file name: "is not a jar file: ..."
     */
    record Inspection(String symbolicName, String version, String sha256, Optional<String> refusal) {}

    /**
     * The result of a change.
     *
     * @param message one sentence: what was done, or the root cause of the failure
     */
    record Outcome(boolean succeeded, String message) {}

    /**
     * All plug-in files, sorted by symbolic name and origin. Does not wait for an activation. The first call reads the
     * shipped jars to compute their checksums, so do not make it on a thread that must not block.
     */
    List<Plugin> list();

    /** The inside of the active bundle of this symbolic name; empty if there is none. Runs no code of the plug-in. */
    Optional<PluginDetails> details(String symbolicName);

    /**
     * Calls the listener after each change of {@link #list}, on a thread of the launcher. The listener must return
     * quickly, and must not call {@link #change} or {@link #dryRun}.
     */
    void addListener(Runnable listener);

    /** Stops calling a listener. */
    void removeListener(Runnable listener);

    /** Reads a jar of any file name without installing it or running its code. */
    Inspection inspect(Path jar);

    /**
     * Changes the cluster's plug-ins on this node as one set, and blocks until that has ended. Each jar becomes the
     * cluster's version of its plug-in, also if its version is lower. A removed plug-in gives way to a shipped one of
     * its name; calls in progress in it may finish later.
     *
     * <p>On success, the copies under {@code var/plugins} are replaced at once, and are activated at each start of the
     * node. On failure, nothing changes, and only the outcome reports the cause. A jar that is active already changes
     * nothing, and one that a local plug-in overrides is stored without being tried. The jars of a change that the
     * process did not survive fail as quarantined, until their names are removed or their quarantine is lifted.
     *
     * @param jars of any file names; the caller may delete them afterwards
     * @param removed symbolic names, which need not be installed
     */
    Outcome change(Collection<Path> jars, Collection<String> removed) throws InterruptedException;

    /**
     * Checks that every bundle that {@link #change} would start can be resolved. Runs none of their code.
     *
     * @return on success, the message lists the other plug-ins that would be started again, and may be empty
     */
    Outcome dryRun(Collection<Path> jars, Collection<String> removed) throws InterruptedException;

    /** Lets the cluster's jars of this name be tried again, although the process has died during a change of them. */
    void liftQuarantine(String symbolicName);

    /** How long the activation of one bundle may take. */
    Duration activationLimit();

    /** Decides whether the bundles of a change may take over. Runs the code of plug-ins. */
    interface UpdateCheck {
        /**
         * Returns why they must not take over.
         *
         * @param previous what the replaced versions provide, or did before they were stopped
         * @param candidates their own services, which the core does not see yet
         */
        Optional<String> refusal(List<Service> previous, Map<Service, Object> candidates) throws InterruptedException;
    }

    /**
     * Applies the check to all later changes.
     *
     * @param isReady whether the check knows the configuration; an update from before the start waits for that
     */
    void checkUpdatesWith(UpdateCheck check, BooleanSupplier isReady);

    /**
     * Wraps a {@code .cfg} file in a jar, whose settings apply while it is a plug-in of the cluster.
     *
     * @throws IOException if the file is invalid or ambiguous; the message follows the file's name
     */
    byte[] packageSettings(String fileName, byte[] content) throws IOException;

    /** The {@code .cfg} files of {@code deploy} that are in use. Their checksums would allow guessing their values. */
    List<Plugin> localSettings();
}
