package org.systole.core.command.pacemaker;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.cib.Element;
import org.systole.cib.report.Show.Part;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.UsageError;

/** The sections that {@code crm_mon --include} and {@code --exclude} name, applied from left to right. */
final class MonSections {
    private static final Pattern GIVEN =
            Pattern.compile("(?:--(include|exclude)|-[A-HJ-TV-Za-z0-9]*([IU]))(?:(?<=[IU])(.+)|=(.*))?");

    /** Shown only if asked for, but in XML. */
    private static final Map<String, Set<Part>> MORE = new LinkedHashMap<>();

    /** Shown unless excluded, by the part that leaves them out. */
    private static final Map<String, Set<Part>> USUAL = new LinkedHashMap<>();

    /** Elements of the XML. */
    private static final Map<String, String> ELEMENTS = Map.of(
            "summary", "summary",
            "nodes", "nodes",
            "resources", "resources",
            "attributes", "node_attributes",
            "operations", "node_history",
            "failures", "failures",
            "fencing", "fence_history",
            "bans", "bans",
            "tickets", "tickets");

    static {
        MORE.put("attributes", EnumSet.of(Part.ATTRIBUTES));
        MORE.put("bans", EnumSet.of(Part.BANS));
        MORE.put("failcounts", EnumSet.of(Part.FAIL_COUNTS));
        MORE.put("fencing-succeeded", EnumSet.of(Part.FENCING));
        MORE.put("operations", EnumSet.of(Part.OPERATIONS));
        MORE.put("tickets", EnumSet.of(Part.TICKETS));
        USUAL.put("counts", EnumSet.of(Part.NO_COUNTS));
        USUAL.put("dc", EnumSet.of(Part.NO_COORDINATOR));
        USUAL.put("failures", EnumSet.of(Part.NO_FAILURES));
        USUAL.put("fencing-failed", EnumSet.of(Part.NO_FAILED_FENCING));
        USUAL.put("fencing-pending", EnumSet.of(Part.NO_PENDING_FENCING));
        USUAL.put("maint-mode", EnumSet.noneOf(Part.class));
        USUAL.put("nodes", EnumSet.of(Part.NO_NODES));
        USUAL.put("options", EnumSet.noneOf(Part.class));
        USUAL.put("resources", EnumSet.of(Part.NO_RESOURCES));
        USUAL.put("stack", EnumSet.of(Part.NO_STACK));
        USUAL.put("times", EnumSet.of(Part.NO_TIMES));
    }

    private static final Map<String, List<String>> TOGETHER = Map.of(
            "summary", List.of("counts", "dc", "maint-mode", "options", "stack", "times"),
            "fencing", List.of("fencing-failed", "fencing-pending", "fencing-succeeded"));

    private final Set<Part> parts;

    private MonSections(Set<Part> parts) {
        this.parts = parts;
    }

    /** @param parts what other options ask for; becomes what is shown in the end */
    static void apply(List<String> line, Set<Part> parts) throws UsageError {
        MonSections sections = new MonSections(parts);
        Set<Part> usual = parts.isEmpty() ? EnumSet.noneOf(Part.class) : EnumSet.copyOf(parts);
        for (int i = 1; i < line.size(); i++) {
            Matcher given = GIVEN.matcher(line.get(i));
            if (!given.matches()) {
                continue;
            }
            boolean include = "include".equals(given.group(1)) || "I".equals(given.group(2));
            String attached = given.group(3) != null ? given.group(3) : given.group(4);
            String names = attached != null ? attached : i + 1 < line.size() ? line.get(++i) : "";
            for (String name : names.split(",")) {
                if (name.equals("default")) {
                    parts.clear();
                    parts.addAll(usual);
                } else {
                    sections.set(name.replaceFirst("^bans:.*", "bans"), include);
                }
            }
        }
    }

    private void set(String name, boolean shown) throws UsageError {
        if (name.equals("all") || name.equals("none")) {
            boolean all = shown == name.equals("all");
            for (String one : MORE.keySet()) {
                set(one, all);
            }
            for (String one : USUAL.keySet()) {
                set(one, all);
            }
        } else if (TOGETHER.containsKey(name)) {
            for (String one : TOGETHER.get(name)) {
                set(one, shown);
            }
        } else if (MORE.containsKey(name)) {
            change(MORE.get(name), shown);
        } else if (USUAL.containsKey(name)) {
            change(USUAL.get(name), !shown);
        } else {
            List<String> known = new ArrayList<>(List.of("all", "none", "default", "summary", "fencing"));
            known.addAll(MORE.keySet());
            known.addAll(USUAL.keySet());
            throw new UsageError("there is no section '" + name + "'." + DidYouMean.hint(name, known)
                    + " Valid sections: " + String.join(", ", known));
        }
    }

    private void change(Set<Part> these, boolean in) {
        if (in) {
            parts.addAll(these);
        } else {
            parts.removeAll(these);
        }
    }

    /** The XML shows everything but what is excluded. */
    static Element shown(Element result, List<String> line) throws UsageError {
        Set<Part> parts = EnumSet.noneOf(Part.class);
        MORE.values().forEach(parts::addAll);
        apply(line, parts);
        Element left = result;
        for (Map.Entry<String, String> section : ELEMENTS.entrySet()) {
            boolean hidden = TOGETHER.getOrDefault(section.getKey(), List.of(section.getKey())).stream()
                    .allMatch(one -> MORE.containsKey(one)
                            ? !parts.containsAll(MORE.get(one))
                            : !USUAL.get(one).isEmpty() && parts.containsAll(USUAL.get(one))
                                    || USUAL.get(one).isEmpty());
            if (hidden) {
                left = left.withChildren(left.children().stream()
                        .filter(child -> !child.name().equals(section.getValue()))
                        .toList());
            }
        }
        return left;
    }
}
