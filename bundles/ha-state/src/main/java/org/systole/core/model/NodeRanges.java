package org.systole.core.model;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists of node names in the notation of pdsh and Slurm, such as {@code io[001-003,007],r[1-2]n[1-8],mds1}. */
public final class NodeRanges {
    public static final int MAX_NAMES = 1024;
    public static final int MAX_UNFOLDED = 16;

    private static final Pattern ITEM =
            Pattern.compile("\\G([\\w.-]*+(?:\\[[0-9,-]++](?!\\[)[\\w.-]*+){0,8}+)(?:,(?!\\z)|\\z)");
    private static final Pattern RANGE = Pattern.compile("(\\d{1,9})(?:-(\\d{1,9}))?");
    private static final Pattern NUMBERED = Pattern.compile("(.*?)(\\d{1,9})(\\D*)");
    private static final Pattern HOST_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    private NodeRanges() {}

    /**
     * Returns the names in the order in which they are written. White space at the ends and around commas is ignored.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static List<String> expand(String written) {
        String text = Stream.of(written.replaceAll("\\h", " ").split(",", -1))
                .map(String::strip)
                .collect(Collectors.joining(","));
        Set<String> names = new LinkedHashSet<>();
        Matcher item = ITEM.matcher(text);
        do {
            if (!item.find()) {
                throw new IllegalArgumentException(
                        "'" + text + "' is not a list of nodes; write it as io[001-016],spare1");
            }
            addAll(names, item.group(1));
        } while (item.end() < text.length());
        return List.copyOf(names);
    }

    /** Expands the first bracket, and the others recursively. Each name counts towards the limit at once. */
    private static void addAll(Set<String> names, String item) {
        int open = item.indexOf('[');
        if (open < 0) {
            add(names, item);
            return;
        }
        int close = item.indexOf(']');
        for (String range : item.substring(open + 1, close).split(",", -1)) {
            addRange(names, item.substring(0, open), range, item.substring(close + 1));
        }
    }

    private static void addRange(Set<String> names, String prefix, String text, String suffix) {
        Matcher range = RANGE.matcher(text);
        int last = range.matches() ? Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)) : -1;
        if (last < 0 || last < Integer.parseInt(range.group(1))) {
            throw new IllegalArgumentException("'" + text + "' is not an ascending range of numbers, such as 001-016");
        }
        for (int number = Integer.parseInt(range.group(1)); number <= last; number++) {
            addAll(names, prefix + padded(number, range.group(1).length()) + suffix);
        }
    }

    private static void add(Set<String> names, String name) {
        if (!HOST_NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("'" + name + "' is not a valid host name");
        }
        if (!names.add(name)) {
            throw new IllegalArgumentException(name + " is listed twice; remove one");
        }
        if (names.size() > MAX_NAMES) {
            throw new IllegalArgumentException("the list has more than " + MAX_NAMES + " nodes");
        }
    }

    private static String padded(int number, int width) {
        String digits = Integer.toString(number);
        return "0".repeat(Math.max(0, width - digits.length())) + digits;
    }

    /** A short list with the separator, a long one folded. */
    public static String list(Collection<String> names, String separator) {
        return names.size() > MAX_UNFOLDED ? fold(names) : String.join(separator, names);
    }

    /** The inverse of {@link #expand}, apart from the order. */
    public static String fold(Collection<String> names) {
        Map<List<String>, SortedSet<String>> numbers = new LinkedHashMap<>();
        for (String name : names) {
            Matcher parts = NUMBERED.matcher(name);
            boolean numbered = parts.matches();
            numbers.computeIfAbsent(
                            numbered ? List.of(parts.group(1), parts.group(3)) : List.of(name),
                            key -> new TreeSet<>(
                                    Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())))
                    .add(numbered ? parts.group(2) : "");
        }
        return numbers.entrySet().stream()
                .map(entry -> String.join(
                        entry.getValue().size() == 1 ? entry.getValue().first() : ranges(List.copyOf(entry.getValue())),
                        entry.getKey()))
                .collect(Collectors.joining(","));
    }

    private static String ranges(List<String> numbers) {
        StringJoiner text = new StringJoiner(",", "[", "]");
        int first = 0;
        for (int next = 1; next <= numbers.size(); next++) {
            String previous = numbers.get(next - 1);
            if (next == numbers.size()
                    || !numbers.get(next)
                            .equals(padded(
                                    Integer.parseInt(previous) + 1,
                                    numbers.get(first).length()))) {
                text.add(first == next - 1 ? previous : numbers.get(first) + "-" + previous);
                first = next;
            }
        }
        return text.toString();
    }
}
