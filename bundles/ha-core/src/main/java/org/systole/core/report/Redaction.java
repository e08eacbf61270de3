package org.systole.core.report;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.verify.Secrets;
import org.systole.support.SecretNames;

/**
 * Takes secrets out of any text: values that are known wherever they stand, others where a name beside them says that
 * they are secret. Thread-safe.
 */
public final class Redaction {
    /** What is shorter would be found in ordinary words. */
    private static final int SHORTEST = 4;

    private static final String WORDS = "pass|secret|community|token|key|_kg|pwd|cookie";
    private static final String VALUE = "(\"[^\"]*\"|'[^']*'|[^\\s\"'<>]+)";
    private static final Pattern LOGIN = Pattern.compile("(?i)\\b(bearer|basic)\\s+[\\w.~+/=-]{8,}");
    private static final Pattern TAG = Pattern.compile("<[^<>]*\\bname=([\"'])([^\"'<>]*)\\1[^<>]*>");
    private static final Pattern TAG_VALUE = Pattern.compile("(\\bvalue=)(\"[^\"]*\"|'[^']*')");

    private final Pattern known;
    private final Pattern suspicious;
    private final Pattern assignment;
    private final Pattern longOption;

    private Redaction(Pattern known) {
        this.known = known;
        String words = Stream.concat(
                        Stream.of(WORDS), SecretNames.declared().stream().map(Pattern::quote))
                .collect(Collectors.joining("|", "(?:", ")"));
        String name = "([\\w.-]{0,80}" + words + "[\\w.-]{0,80})";
        this.suspicious = Pattern.compile("(?i)" + words + "|bearer|basic");
        // A name begins where a word does: texts may have words of a megabyte.
        this.assignment = Pattern.compile("(?i)(?<![\\w.-])" + name + "([\"']?\\s*[=:]\\s*)" + VALUE);
        this.longOption = Pattern.compile("(?i)(?<=--)" + name + "(\\s+)" + VALUE);
    }

    /** Of these values, in any of the forms in which they may be written. */
    public static Redaction of(Stream<String> secrets) {
        TreeSet<String> forms =
                new TreeSet<>(Comparator.comparing(String::length).reversed().thenComparing(Comparator.naturalOrder()));
        secrets.flatMap(String::lines)
                .map(String::strip)
                .filter(line -> line.length() >= SHORTEST && !line.equals(Secrets.STARS))
                .forEach(line -> {
                    forms.add(line);
                    forms.add(line.replace("&", "&amp;")
                            .replace("<", "&lt;")
                            .replace(">", "&gt;")
                            .replace("\"", "&quot;"));
                    forms.add(URLEncoder.encode(line, StandardCharsets.UTF_8));
                });
        return new Redaction(Pattern.compile(
                forms.isEmpty() ? "(?!)" : forms.stream().map(Pattern::quote).collect(Collectors.joining("|"))));
    }

    /** The text with stars in place of every secret. */
    public String text(String text) {
        String open = known.matcher(text).replaceAll(Matcher.quoteReplacement(Secrets.STARS));
        if (!suspicious.matcher(open).find()) {
            return open;
        }
        return open.lines().map(this::line).collect(Collectors.joining("\n")) + (open.endsWith("\n") ? "\n" : "");
    }

    private String line(String line) {
        if (!suspicious.matcher(line).find()) {
            return line;
        }
        String tags = TAG.matcher(line).replaceAll(tag -> Matcher.quoteReplacement(tag(tag)));
        String logins = LOGIN.matcher(tags).replaceAll("$1 " + Secrets.STARS);
        String pairs = assignment.matcher(logins).replaceAll(pair -> Matcher.quoteReplacement(pair(pair)));
        return longOption.matcher(pairs).replaceAll(option -> Matcher.quoteReplacement(pair(option)));
    }

    private static String tag(MatchResult tag) {
        return isSecret(tag.group(2), "value")
                ? TAG_VALUE.matcher(tag.group()).replaceAll("$1\"" + Secrets.STARS + "\"")
                : tag.group();
    }

    private static String pair(MatchResult pair) {
        String value = pair.group(3);
        boolean quoted = value.length() > 1 && (value.startsWith("\"") || value.startsWith("'"));
        String plain = quoted ? value.substring(1, value.length() - 1) : value;
        String quote = quoted ? value.substring(0, 1) : "";
        return isSecret(pair.group(1), plain)
                ? pair.group(1) + pair.group(2) + quote + Secrets.STARS + quote
                : pair.group();
    }

    private static boolean isSecret(String name, String value) {
        return Secrets.inClear(name, value);
    }
}
