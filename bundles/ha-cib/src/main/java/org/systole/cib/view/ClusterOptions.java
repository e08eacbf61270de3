package org.systole.cib.view;

import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.cib.Element;
import org.systole.cib.settings.Literals;
import org.systole.cib.settings.Scope;
import org.systole.cib.settings.Setting;
import org.systole.cib.settings.SettingsTable;
import org.systole.cib.view.rule.AttributeSets;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.cib.view.rule.IdIndex;
import org.systole.cib.view.rule.Score;
import org.systole.support.Booleans;

/**
 * Options of the whole cluster ({@code crm_config}), with rules, scores and references resolved. An option has the same
 * value under all its names, and an invalid value counts as not set; see {@link OptionResolver}.
 */
public final class ClusterOptions {
    public static final String FENCING_ENABLED = "fencing-enabled";
    public static final String WATCHDOG_TIMEOUT = "fencing-watchdog-timeout";

    private final SortedMap<String, String> values;
    // asked for each resource
    private final boolean symmetric;
    private final boolean maintenance;
    private final boolean stopAll;
    private final QuorumPolicy quorumPolicy;
    private final Duration recheckInterval;

    ClusterOptions(SortedMap<String, String> values) {
        this.values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        this.symmetric = truth("symmetric-cluster", true);
        this.maintenance = truth("maintenance-mode", false);
        this.stopAll = truth("stop-all-resources", false);
        this.recheckInterval = duration("cluster-recheck-interval");
        QuorumPolicy policy = QuorumPolicy.of(get("no-quorum-policy", "stop"));
        this.quorumPolicy = policy == QuorumPolicy.FENCE && !fencingEnabled() ? QuorumPolicy.STOP : policy;
    }

    /** Reads only the options of a {@code <configuration>}. */
    public static ClusterOptions of(Element configuration, EvaluationTime time) {
        return OptionResolver.options(configuration, new AttributeSets(new IdIndex(configuration)), time.context());
    }

    /** Whether a {@code <configuration>} has {@code enable-acl}, which does not depend on the time. */
    public static boolean aclEnabled(Element configuration) {
        return OptionResolver.aclEnabled(configuration, new AttributeSets(new IdIndex(configuration)));
    }

    /** All options that are set. */
    public SortedMap<String, String> values() {
        return values;
    }

    public String get(String name, String otherwise) {
        return values.getOrDefault(name, otherwise);
    }

    public boolean truth(String name, boolean otherwise) {
        return Booleans.parse(get(name, ""), otherwise);
    }

    /**
     * The value, or the default from the table of settings.
     *
     * @throws IllegalArgumentException if the table has no such option
     */
    public String value(String name) {
        Setting setting = SettingsTable.find(Scope.CLUSTER, name)
                .orElseThrow(() -> new IllegalArgumentException("there is no cluster option " + name));
        return get(name, setting.defaultValue());
    }

    /** The value of an option of type duration, or its default. */
    public Duration duration(String name) {
        return Literals.duration(value(name)).orElse(Duration.ZERO);
    }

    /** The longest time between two plans; 0 for no limit. The coordinator asks for it at each tick. */
    public Duration recheckInterval() {
        return recheckInterval;
    }

    /** How long the coordinator waits for a member that is late. */
    public Duration clusterDelay() {
        Duration delay = duration("cluster-delay");
        return delay.compareTo(SettingsTable.MIN_CLUSTER_DELAY) < 0 ? SettingsTable.MIN_CLUSTER_DELAY : delay;
    }

    /** The timeout of fence devices that have none of their own; 0 means the default. */
    public Duration fencingTimeout() {
        Duration timeout = duration("fencing-timeout");
        return timeout.isZero() ? Duration.ofSeconds(60) : timeout;
    }

    /** Whether a lost node is taken to be reset by its watchdog after some time. */
    public boolean reliesOnWatchdogs() {
        return watchdogTimeout().map(timeout -> !timeout.isZero()).orElse(true);
    }

    /** That time; empty where the option is negative, and each node reports the time that it needs. */
    public Optional<Duration> watchdogTimeout() {
        return Literals.duration(value(WATCHDOG_TIMEOUT));
    }

    public boolean fencingEnabled() {
        return truth(FENCING_ENABLED, true);
    }

    /** {@code reboot} or {@code off}. */
    public String fencingAction() {
        String action = value("fencing-action").toLowerCase(Locale.ROOT);
        return action.equals("poweroff") ? "off" : action;
    }

    public boolean twoNode() {
        return truth("two-node", false);
    }

    /** How long {@code no-quorum-policy} may wait. */
    public Duration quorumGrace() {
        return duration("no-quorum-grace");
    }

    public boolean autoTieBreaker() {
        return truth("auto-tie-breaker", false);
    }

    public boolean lastManStanding() {
        return truth("last-man-standing", false);
    }

    public Duration priorityFencingDelay() {
        return duration("priority-fencing-delay");
    }

    public boolean startupFencing() {
        return truth("startup-fencing", true);
    }

    /** Whether several nodes may be fenced at the same time. */
    public boolean concurrentFencing() {
        return truth("concurrent-fencing", true);
    }

    public boolean symmetric() {
        return symmetric;
    }

    public boolean maintenance() {
        return maintenance;
    }

    public boolean stopAll() {
        return stopAll;
    }

    public boolean stopOrphans() {
        return truth("stop-removed-resources", true);
    }

    /** Whether recurring operations that are not configured any more are cancelled. */
    public boolean cancelRemoved() {
        return truth("cancel-removed-actions", true);
    }

    public boolean startFailureIsFatal() {
        return truth("start-failure-is-fatal", true);
    }

    public boolean startupProbes() {
        return truth("enable-startup-probes", true);
    }

    /** What a partition without quorum does; suicide needs fencing. */
    public QuorumPolicy quorumPolicy() {
        return quorumPolicy;
    }

    /** The values of {@code no-quorum-policy}. */
    public enum QuorumPolicy {
        STOP,
        FREEZE,
        IGNORE,
        DEMOTE,
        FENCE;

        static QuorumPolicy of(String word) {
            return switch (word.toLowerCase(Locale.ROOT)) {
                case "freeze" -> FREEZE;
                case "ignore" -> IGNORE;
                case "demote" -> DEMOTE;
                case "suicide", "fence" -> FENCE;
                default -> STOP;
            };
        }
    }

    public int workerFencingLimit() {
        return Score.of(value("worker-fencing-limit"), 0);
    }
}
