package org.systole.core.state;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.model.ResourceId;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Operation;

/**
 * What a node has published in {@link Entry.Agents}, decoded. Only the words are stored, so those of a later version
 * survive. A word with a malformed value counts as absent.
 *
 * @param words the agents as {@code class:provider:type}, the fencing drivers, and the words with these prefixes
 * @param witness whether the node only votes
 * @param pace the heartbeat timings that it uses
 * @param zone its time zone
 * @param watchdogMillis after how long without quorum its watchdog has certainly reset it
 * @param feedsAlone whether it feeds its watchdog also without quorum
 * @param unrecorded the resources that its own records have and the log lacks
 */
public record Capabilities(
        SortedSet<String> words,
        boolean witness,
        Optional<Pace> pace,
        Optional<String> zone,
        OptionalLong watchdogMillis,
        boolean feedsAlone,
        SortedSet<String> unrecorded) {
    /** Published by every node, so that one without agents has published something. */
    public static final String SPOKEN = "systole:node";

    public static final String WITNESS = "systole:witness";
    public static final String WORKERS_KEY = "systole:workers-key";
    public static final String ZONE = "systole:zone:";
    public static final String WATCHDOG = "systole:watchdog:";
    public static final String WATCHDOG_BOOT = "systole:watchdog-boot:";
    public static final String FEEDS_ALONE = "systole:watchdog-fed-alone";

    /** The node has a watchdog that it has not tried to open yet. It delays its publication until it has. */
    public static final String WATCHDOG_UNTRIED = "systole:watchdog-untried";

    public static final String RESTART_DUE = "systole:restart-due:";

    /** Prefix of {@code BOOT:DISK}. */
    public static final String SBD = "systole:sbd:";

    /** Prefix of {@code BOOT:ID}. */
    public static final String MAILBOX = "systole:mailbox:";

    /** Prefix of {@code UUID:DIGEST} or {@code BOOT:DIGEST}. */
    public static final String TOKEN_DIGEST = "systole:token-digest:";

    /** Prefix of a resource that may be active on the node, and whose agent cannot tell. */
    public static final String INCONCLUSIVE = "systole:inconclusive:";

    public static final String UNRECORDED = "systole:unrecorded:";

    /** Prefix of {@code CLAIM:RESOURCE}: the configuration may have that device or address under another ID. */
    public static final String UNRECORDED_CLAIM = "systole:unrecorded-claim:";

    private static final String ON_TARGET_DRIVER = "systole:on-target:";
    /** Prefix of {@code AGENT:OPERATION:MILLISECONDS}. */
    private static final String TIMEOUT = "systole:timeout:";

    /** Prefix of {@code AGENT:MILLISECONDS}. */
    private static final String MONITOR = "systole:monitor:";

    private static final String PACE = "systole:pace:";

    static final Capabilities NONE = of(new TreeSet<>());

    /** Decodes what a node has published. */
    public static Capabilities of(SortedSet<String> words) {
        return new Capabilities(
                Collections.unmodifiableSortedSet(new TreeSet<>(words)),
                words.contains(WITNESS),
                values(words, PACE).stream().findFirst().flatMap(Capabilities::pace),
                values(words, ZONE).stream().findFirst(),
                values(words, WATCHDOG).stream()
                        .filter(millis -> millis.matches("\\d{1,18}"))
                        .mapToLong(Long::parseLong)
                        .findFirst(),
                words.contains(FEEDS_ALONE),
                values(words, UNRECORDED));
    }

    private static SortedSet<String> values(SortedSet<String> words, String prefix) {
        SortedSet<String> values = new TreeSet<>();
        words.subSet(prefix, prefix + Character.MAX_VALUE).forEach(word -> values.add(word.substring(prefix.length())));
        return Collections.unmodifiableSortedSet(values);
    }

    private static Optional<Pace> pace(String value) {
        try {
            String[] millis = value.split("/", 2);
            return Optional.of(new Pace(Long.parseLong(millis[0]), Long.parseLong(millis[millis.length - 1])));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // not two numbers, or no valid timings
        }
    }

    /** The word for these timings. */
    public static String word(Pace pace) {
        return PACE + pace.keepaliveMillis() + "/" + pace.deadtimeMillis();
    }

    /** The word for a trait of a fencing driver. */
    public static String word(Trait trait, String driver) {
        return switch (trait) {
            case UNFENCES -> "systole:unfences:" + driver;
            case ON_TARGET -> ON_TARGET_DRIVER + driver;
            case CANNOT_BE_READ -> "systole:unreadable:" + driver;
            case OFF_ONLY -> "systole:off-only:" + driver;
        };
    }

    /** The word for a timeout that an agent recommends; empty if it is no longer than the default. */
    public static Optional<String> timeoutWord(String agent, String operation, Duration timeout) {
        return Optional.of(TIMEOUT + agent + ":" + operation + ":" + timeout.toMillis())
                .filter(any -> timeout.compareTo(Operation.DEFAULT_TIMEOUT) > 0);
    }

    /** The word for the monitor interval that an agent recommends. */
    public static String monitorWord(String agent, Duration interval) {
        return MONITOR + agent + ":" + interval.toMillis();
    }

    /** The timeout that the agent on this node recommends; zero if it has published none. */
    public Duration recommendedTimeout(String agent, String operation) {
        return duration(TIMEOUT, agent + ":" + operation).orElse(Duration.ZERO);
    }

    /** The monitor interval that the agent on this node recommends. It is published with the first probe. */
    public Optional<Duration> recommendedInterval(String agent) {
        return duration(MONITOR, agent);
    }

    private Optional<Duration> duration(String prefix, String key) {
        return values(prefix, key).stream()
                .filter(millis -> millis.matches("[1-9]\\d{0,17}"))
                .findFirst()
                .map(millis -> Duration.ofMillis(Long.parseLong(millis)));
    }

    /** Whether it is a worker without the cluster key. Version 0.3.0 does not publish that. */
    public boolean hasOnlyWorkersKey() {
        return words.contains(WORKERS_KEY);
    }

    /** Whether the node repeats the probe of this resource by itself, until its agent can tell. */
    public boolean isInconclusive(ResourceId resource) {
        return words.contains(INCONCLUSIVE + resource);
    }

    public boolean hasDriver(String type) {
        return words.contains(Definition.FENCING + type);
    }

    public boolean hasTrait(Trait trait, String driver) {
        return words.contains(word(trait, driver));
    }

    /** Whether any of its drivers has the trait {@code ON_TARGET}. */
    public boolean hasOnTargetDriver() {
        return !words.subSet(ON_TARGET_DRIVER, ON_TARGET_DRIVER + Character.MAX_VALUE)
                .isEmpty();
    }

    /** The products that were updated on disk after the node started. */
    public SortedSet<String> updatedProducts() {
        return values(words, RESTART_DUE);
    }

    /** Earlier versions do not publish the boot in which the watchdog runs. */
    boolean isWatchdogOf(Optional<String> boot) {
        SortedSet<String> boots = values(words, WATCHDOG_BOOT);
        return boots.isEmpty() || (boot.isPresent() && boots.contains(boot.get()));
    }

    /** The values of a prefix such as {@link #SBD} for one boot, machine or claim. */
    public SortedSet<String> values(String prefix, String key) {
        return new TreeSet<>(values(words, prefix + key + ":"));
    }

    /** What counts of these words if the node is to vote only. */
    public static SortedSet<String> ofWitness(SortedSet<String> words) {
        SortedSet<String> left = new TreeSet<>(words);
        left.removeIf(word -> !word.equals(SPOKEN)
                && List.of(RESTART_DUE, ZONE, PACE, LogLevel.WORD).stream().noneMatch(word::startsWith));
        left.add(WITNESS);
        return left;
    }
}
