package org.systole.api.monitoring;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The current value of one time series. The constructor rejects what Prometheus would not accept.
 *
 * @param name letters, digits and underscores, with a prefix of your own. {@code systole_} and {@code ha_cluster_} are
 *     reserved. The name of a counter, and of nothing else, ends in {@code _total}.
 * @param type how the value changes
 * @param help one sentence
 * @param labels names and values; anyone who may read the metrics sees them
 * @param value not negative for a counter
 */
public record Metric(String name, Type type, String help, Map<String, String> labels, double value) {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z][a-zA-Z0-9_]*");
    private static final Pattern RESERVED_PREFIX = Pattern.compile("(systole|ha_cluster)_.*");
    private static final Pattern RESERVED_SUFFIX = Pattern.compile(".*_(total|created|bucket|info)");
    private static final String TOTAL = "_total";

    /** How a value changes. */
    public enum Type {
        /** It can rise and fall. */
        GAUGE,
        /** It only rises, and restarts at zero. */
        COUNTER
    }

    public Metric {
        Objects.requireNonNull(type);
        Objects.requireNonNull(help);
        labels = Map.copyOf(labels);
        checkName("metric", name);
        labels.keySet().forEach(label -> checkName("label", label));
        if (RESERVED_PREFIX.matcher(name).matches()) {
            throw new IllegalArgumentException("the metric " + name + " has a reserved prefix; use one of your own");
        }
        if (type == Type.COUNTER && !(name.endsWith(TOTAL) && value >= 0)) {
            throw new IllegalArgumentException(
                    "the counter " + name + " is " + value + "; it must end in _total and must not be negative");
        }
        String family = type == Type.COUNTER ? name.substring(0, name.length() - TOTAL.length()) : name;
        if (RESERVED_SUFFIX.matcher(family).matches()) {
            throw new IllegalArgumentException(
                    "Prometheus reserves the suffix of " + family + " for other types of metrics; rename it");
        }
    }

    private static void checkName(String what, String text) {
        if (!NAME.matcher(text).matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a valid " + what
                    + " name; use a letter, then letters, digits and underscores");
        }
    }

    /** Returns a gauge without labels. */
    public static Metric gauge(String name, String help, double value) {
        return new Metric(name, Type.GAUGE, help, Map.of(), value);
    }

    /** Returns a counter without labels. */
    public static Metric counter(String name, String help, double value) {
        return new Metric(name, Type.COUNTER, help, Map.of(), value);
    }

    /** Returns a copy with one more label. */
    public Metric withLabel(String label, String text) {
        Map<String, String> more = new HashMap<>(labels);
        more.put(label, text);
        return new Metric(name, type, help, more, value);
    }
}
