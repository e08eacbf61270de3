package org.systole.pvfs2.command.file;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.core.command.words.DidYouMean;
import org.systole.pvfs2.support.Pvfs2Configuration;
import org.systole.pvfs2.support.Pvfs2Setting;

/** What is wrong with a PVFS2 configuration file. Each message has the line, the consequence and the remedy. */
public final class Pvfs2FileCheck {
    private static final int MAX_MESSAGES = 10;
    private static final String REFUSED = ": the server refuses ";
    private static final List<String> SWITCHES = List.of("TCPBindSpecific", "TroveSyncMeta", "TroveSyncData");
    private static final List<String> TROVE_METHODS = List.of("dbpf", "alt-aio", "null-aio", "directio");

    private final Pvfs2File file;
    private final Pvfs2Configuration settings;
    private final Set<String> aliases = new TreeSet<>();
    private final List<String> errors = new ArrayList<>();

    private Pvfs2FileCheck(Pvfs2File file) {
        this.file = file;
        this.settings = file.settings();
    }

    /** Why a server would not start, or would not work. */
    public static List<String> errors(Pvfs2File file) {
        Pvfs2FileCheck check = new Pvfs2FileCheck(file);
        check.encoding();
        // The server stops at the first line in a wrong section, after which all others would seem wrong too.
        for (Pvfs2Setting line : check.settings.lines()) {
            if (!check.errors.isEmpty() || !check.isInItsSection(line)) {
                return check.errors;
            }
        }
        check.settings.lines().stream().filter(line -> !line.isTag()).forEach(check::value);
        if (check.settings.last("BMIModules").isEmpty()) {
            check.errors.add(file.path() + REFUSED + "a file without BMIModules; add BMIModules bmi_tcp in <Defaults>");
        }
        if (check.settings.fileSystems().isEmpty()) {
            check.errors.add(file.path() + ": there is nothing to serve; add a <FileSystem> section");
        }
        check.settings.fileSystems().forEach(check::fileSystem);
        return check.errors.stream().limit(MAX_MESSAGES).toList();
    }

    /** The settings with which a failover fails or loses data. */
    public static List<String> unsafeSettings(Pvfs2File file) {
        Pvfs2Configuration settings = file.settings();
        List<String> problems = new ArrayList<>();
        if (settings.aliases().stream()
                .anyMatch(alias -> !settings.option(alias.value(), "TCPBindSpecific")
                        .orElse("")
                        .equalsIgnoreCase("yes"))) {
            problems.add(file.path() + ": two servers could not share a node; set TCPBindSpecific yes in <Defaults>");
        }
        for (String name : List.of("TroveSyncMeta", "TroveSyncData")) {
            String advice = ": a failover could lose acknowledged writes; set " + name + " yes in <StorageHints>";
            settings.named(name)
                    .filter(setting -> setting.value().equalsIgnoreCase("no"))
                    .forEach(setting -> problems.add(setting.location() + advice));
        }
        settings.named("TroveMethod")
                .filter(setting -> setting.value().equalsIgnoreCase("null-aio"))
                .forEach(setting -> problems.add(
                        setting.location() + ": null-aio discards all file data; set TroveMethod alt-aio"));
        return problems.stream().limit(MAX_MESSAGES).toList();
    }

    /** Only the name is quoted, because the line may hold a password. */
    public static List<String> ignoredLines(Pvfs2File file) {
        return file.settings().lines().stream()
                .filter(line -> !line.name().startsWith("</")
                        && !line.hasName("Include")
                        && Pvfs2Options.sectionsOf(line.name()).isEmpty())
                .limit(MAX_MESSAGES)
                .map(line -> line.location() + ": OrangeFS 2.10 ignores the unknown option " + shown(line.name())
                        + "; correct or remove it." + DidYouMean.hint(shown(line.name()), Pvfs2Options.names()))
                .toList();
    }

    private static String shown(String text) {
        return text.substring(0, Math.min(text.length(), 60)).replaceAll("\\p{Cntrl}", "?");
    }

    private void encoding() {
        String text = file.text();
        if (text.indexOf('\0') >= 0
                || (text.startsWith("\uFEFF") && !text.substring(1).matches("(?s)[ \t]*[#\r\n].*"))) {
            errors.add(
                    file.path() + ":1" + REFUSED + "this encoding; save the file as UTF-8 without a byte order mark");
        }
    }

    private boolean isInItsSection(Pvfs2Setting line) {
        List<String> sections = Pvfs2Options.sectionsOf(line.name());
        if (line.hasName("Include")) {
            return refuse(line, "Include; put the included lines into this file");
        }
        if (line.name().startsWith("</")) {
            return line.hasName("</" + line.section() + ">")
                    || refuse(line, shown(line.name()) + ", which does not end the open section; correct the tags");
        }
        if (sections.isEmpty()
                || sections.stream().anyMatch(line.section()::equalsIgnoreCase)
                || !(line.section().isEmpty() || isKnownSection(line.section()))) {
            return true;
        }
        return refuse(
                line,
                line.name() + " here; "
                        + (sections.contains(Pvfs2Options.TOP)
                                ? "add the end tag of the section before it"
                                : sections.stream().collect(Collectors.joining("> or <", "move it into <", ">"))));
    }

    private static boolean isKnownSection(String section) {
        return !Pvfs2Options.sectionsOf("<" + section + ">").isEmpty();
    }

    private boolean refuse(Pvfs2Setting line, String what) {
        errors.add(line.location() + REFUSED + what);
        return false;
    }

    private void value(Pvfs2Setting line) {
        String value = line.value().toLowerCase(Locale.ROOT);
        if (Pvfs2Options.sectionsOf(line.name()).isEmpty()) {
            return;
        }
        if (line.fields().size() < 2) {
            refuse(line, line.name() + " without a value; add one");
        } else if (SWITCHES.stream().anyMatch(line::hasName) && !value.matches("yes|no")) {
            refuse(line, "this value of " + line.name() + "; use yes or no");
        } else if (line.name().matches("(?i).*(Secs|RetryLimit)|ID") && !value.matches("[0-9]{1,10}")) {
            refuse(line, "this value of " + line.name() + "; use a whole number");
        } else if (line.hasName("TroveMethod") && !TROVE_METHODS.contains(value)) {
            refuse(line, "this TroveMethod; use alt-aio");
        } else if (line.hasName("Alias") && !aliases.add(line.value())) {
            refuse(line, "a second alias " + shown(line.value()) + "; rename or remove it");
        } else if ((line.hasName("Server") || line.hasName("Range")) && !aliases.contains(line.value())) {
            refuse(line, "the unknown alias " + shown(line.value()) + "; declare it in <Aliases>, before this line");
        } else if (line.hasName("Range") && HandleRange.of(line).isEmpty()) {
            errors.add(line.location() + ": the range has no bounds; write Range ALIAS FIRST-LAST");
        }
    }

    private void fileSystem(Pvfs2Configuration section) {
        Pvfs2Setting start = section.lines().get(0);
        List<String> required =
                List.of("Name", "ID", "RootHandle", "<MetaHandleRanges>", "<DataHandleRanges>", "<StorageHints>");
        List<String> missing = required.stream()
                .filter(name -> section.lines().stream()
                        .noneMatch(line -> line.hasName(name) && line.section().equals("filesystem")))
                .toList();
        if (!missing.isEmpty()) {
            refuse(start, "a <FileSystem> without " + String.join(", ", missing) + "; add what is missing");
            return;
        }
        List<HandleRange> ranges = HandleRange.allOf(section).stream()
                .sorted(Comparator.comparing(HandleRange::first))
                .toList();
        String root = section.last("RootHandle").orElse("");
        if (!root.matches("[0-9]{1,20}")
                || ranges.stream().noneMatch(range -> range.isForMetadata() && range.contains(new BigInteger(root)))) {
            refuse(start, "a RootHandle outside <MetaHandleRanges>; correct it or the ranges");
        }
        for (int i = 1; i < ranges.size(); i++) {
            HandleRange earlier = ranges.get(i - 1);
            if (earlier.contains(ranges.get(i).first())) {
                errors.add(ranges.get(i).line().location() + ": the range overlaps that in "
                        + earlier.line().location() + ", so two files could get one handle; use unassigned numbers");
            }
        }
    }
}
