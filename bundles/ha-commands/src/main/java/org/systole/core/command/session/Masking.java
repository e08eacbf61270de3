package org.systole.core.command.session;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.cib.verify.Secrets;

/** Hides secrets in command lines before they are kept. */
public final class Masking {
    private static final String QUOTED = "\"[^\"]*+\"|'[^']*+'";
    private static final Pattern TAG = Pattern.compile("<(?:[^<>\"']++|" + QUOTED + ")*+>");
    private static final Pattern ATTRIBUTE = Pattern.compile("(?<=\\s)([\\w:-]++)(\\s*+=\\s*+)(" + QUOTED + ")");

    /** An option that sets the value of a name given elsewhere, and the value if it is attached. */
    private static final Pattern VALUE_OPTION =
            Pattern.compile("(?s)(-[a-zA-Z]*?[vUB]|--(?:parameter-val|attr-val|update)[a-z-]*+=?)(.*)");

    /** {@code NAME=VALUE}, alone or attached to its option. */
    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)(--option=|-o|(?!-))([\\w.-]++)=(.*)");

    private Masking() {}

    /** The words as one line; the value set for a secret parameter and secrets within XML are replaced. */
    public static String line(List<String> words) {
        int keyword = Collections.indexOfSubList(words, List.of("secret", "set"));
        if (words.get(0).equals("systole") && keyword > 0) { // a value given by mistake follows two names
            int end = Math.min(words.size(), keyword + 4);
            return String.join(" ", words.subList(0, end)) + (end < words.size() ? " " + Secrets.STARS : "");
        }
        if (words.get(0).equals("cibsecret") && words.contains("set")) {
            return "cibsecret set "
                    + String.join(
                            " ",
                            words.subList(1, words.size()).stream()
                                    .filter(w -> !w.equals("set") && !w.startsWith("-"))
                                    .limit(2)
                                    .toList())
                    + " ***";
        }
        List<String> out = new ArrayList<>();
        boolean secret = words.stream().anyMatch(Masking::namesSecret);
        boolean valueNext = false;
        for (String word : words) {
            Matcher option = VALUE_OPTION.matcher(word);
            if (valueNext) {
                out.add(Secrets.STARS);
                valueNext = false;
            } else if (secret && option.matches()) {
                valueNext = option.group(2).isEmpty() && !word.endsWith("=");
                out.add(valueNext ? word : option.group(1) + Secrets.STARS);
            } else {
                out.add(shown(word));
            }
        }
        return String.join(" ", out);
    }

    /** The name can be attached to its option. */
    private static boolean namesSecret(String argument) {
        return !argument.contains("<") && Secrets.inClear(argument.replaceFirst("^(--[a-z-]+=|-[a-zA-Z])", ""), "x");
    }

    private static String shown(String word) {
        Matcher assignment = ASSIGNMENT.matcher(word);
        if (assignment.matches() && Secrets.inClear(assignment.group(2), assignment.group(3))) {
            return word.substring(0, assignment.start(3)) + Secrets.STARS;
        }
        return TAG.matcher(word).replaceAll(tag -> Matcher.quoteReplacement(maskTag(tag.group())));
    }

    private static String maskTag(String tag) {
        String name = "";
        MatchResult value = null;
        for (MatchResult attribute : ATTRIBUTE.matcher(tag).results().toList()) {
            if (attribute.group(1).equals("name")) {
                name = unquoted(attribute);
            } else if (attribute.group(1).equals("value")) {
                value = attribute;
            }
        }
        return value != null && Secrets.inClear(name, unquoted(value))
                ? tag.substring(0, value.start(3) + 1) + Secrets.STARS + tag.substring(value.end(3) - 1)
                : tag;
    }

    private static String unquoted(MatchResult attribute) {
        return attribute.group(3).substring(1, attribute.group(3).length() - 1);
    }
}
