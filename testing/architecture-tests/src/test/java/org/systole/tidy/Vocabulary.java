package org.systole.tidy;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds words that users would neither understand nor search for, and names the standard term. */
final class Vocabulary {
    private record Rule(Pattern pattern, String replacement) {
        Rule(String words, String replacement) {
            this(Pattern.compile("(?i)(?<![\\w/-])(?:" + words.replace(" ", "\\s+") + ")(?![\\w-])"), replacement);
        }
    }

    private static final List<Rule> RULES = List.of(
            // "nobody" is also a Linux account: quoted, as a whole literal, or at the start of its passwd line.
            new Rule("somebody|whoever|(?<![`'])(?!\\Anobody(?:\\z|:x:))nobody", "the name of the actor"),
            new Rule("anew", "again"),
            new Rule("mend(s|ed|ing)?", "fix"),
            new Rule("vouch(es|ed|ing)?", "confirm"),
            new Rule("for good|for ever", "permanently"),
            new Rule("in peace", "cleanly"),
            new Rule("under way", "in progress"),
            new Rule("new life", "rejoin, or new incarnation"),
            new Rule("gets? on again|(does|did) not get on", "make progress"),
            new Rule("founding story", "failover demo"),
            new Rule("a look", "check"),
            new Rule("wrong words", "invalid arguments"),
            new Rule("comes? in by", "log in with"),
            new Rule("stands? in(?! for)", "is stored in"),
            new Rule("carr(y|ies|ied|ying) out", "execute"),
            new Rule("cannot be told(?! apart| from)", "cannot be determined"),
            new Rule("he|him|his", "the user"));

    private Vocabulary() {}

    /** Returns one "path:line message" for each rejected word of a text that begins at the given line. */
    static List<String> check(String path, long firstLine, String text) {
        List<String> findings = new ArrayList<>();
        for (Rule rule : RULES) {
            for (MatchResult match : rule.pattern().matcher(text).results().toList()) {
                long line = firstLine
                        + text.substring(0, match.start())
                                .chars()
                                .filter(c -> c == '\n')
                                .count();
                String words = match.group().replaceAll("\\s+", " ");
                findings.add("%s:%d \"%s\"; use: %s".formatted(path, line, words, rule.replacement()));
            }
        }
        return findings;
    }

    /** Checks the string literals of a Java file. Comments and names are not shown to users. */
    static List<String> check(Source source) {
        List<String> findings = new ArrayList<>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void scan(Tree tree, Void unused) {
                if (tree instanceof LiteralTree || tree instanceof BinaryTree) {
                    findings.addAll(check(source.path(), source.line(tree), text(tree, this)));
                    return null;
                }
                return super.scan(tree, null);
            }
        }.scan(source.unit(), null);
        return findings;
    }

    /** Joins the literals of a concatenation, so that a line break does not hide a phrase. */
    private static String text(Tree tree, TreeScanner<Void, Void> scanner) {
        if (tree instanceof LiteralTree literal) {
            return literal.getValue() instanceof String value ? value : "?";
        }
        if (tree instanceof BinaryTree binary) {
            return text(binary.getLeftOperand(), scanner) + text(binary.getRightOperand(), scanner);
        }
        scanner.scan(tree, null);
        return "?";
    }
}
