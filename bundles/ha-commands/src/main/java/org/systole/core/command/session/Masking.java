package org.systole.core.command.session;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.cib.verify.Secrets;
import org.systole.support.SecretRule;

/** Applies {@link SecretRule} to command lines, whose syntax can separate a value from its name. */
public final class Masking {
    /** An option that sets the value of a name given elsewhere, and the value if it is attached. */
    private static final Pattern VALUE_OPTION =
            Pattern.compile("(?s)(-[a-zA-Z]*?[vUB]|--(?:parameter-val|attr-val|update)[a-z-]*+=?)(.*)");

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
        boolean addresses =
                words.contains("remove-recipient") || Collections.indexOfSubList(words, List.of("notify", "test")) > 0;
        String previous = "";
        for (String word : words) {
            Matcher option = VALUE_OPTION.matcher(word);
            if (valueNext) {
                out.add(Secrets.STARS);
                valueNext = false;
            } else if (secret && option.matches()) {
                valueNext = option.group(2).isEmpty() && !word.endsWith("=");
                out.add(valueNext ? word : option.group(1) + Secrets.STARS);
            } else {
                out.add(SecretRule.shownArgument(addresses ? SecretRule.RECIPIENT : previous, word));
            }
            previous = word;
        }
        return String.join(" ", out);
    }

    /** The name can be attached to its option. */
    private static boolean namesSecret(String argument) {
        return argument.matches("[\\w.=-]++")
                && Secrets.inClear(argument.replaceFirst("^(--[a-z-]+=|-[a-zA-Z])", ""), "x");
    }
}
