package org.systole.cib.path;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Finds the parts of an XPath expression. It does not check the syntax. */
final class XPathText {
    /** Short enough that a union of ordinary paths stays within the limits of {@link Selector}. */
    private static final int BATCH_LENGTH = 2000;

    private XPathText() {}

    /** Divides a long union into shorter ones. Any other expression is returned whole. */
    static List<String> batches(String expression) {
        String syntax = withoutLiterals(expression);
        List<String> batches = new ArrayList<>();
        int start = 0;
        int depth = 0;
        for (int i = 0; i < syntax.length(); i++) {
            char next = syntax.charAt(i);
            if (next == '[' || next == '(') {
                depth++;
            } else if (next == ']' || next == ')') {
                depth--;
            } else if (next == '|' && depth == 0 && i - start > BATCH_LENGTH) {
                batches.add(expression.substring(start, i));
                start = i + 1;
            }
        }
        batches.add(expression.substring(start));
        return batches;
    }

    /** The content of each predicate, including nested ones. */
    static List<String> predicates(String expression) {
        String syntax = withoutLiterals(expression);
        List<String> predicates = new ArrayList<>();
        Deque<Integer> open = new ArrayDeque<>();
        for (int i = 0; i < syntax.length(); i++) {
            if (syntax.charAt(i) == '[') {
                open.push(i + 1);
            } else if (syntax.charAt(i) == ']' && !open.isEmpty()) {
                predicates.add(expression.substring(open.pop(), i));
            }
        }
        return predicates;
    }

    static boolean hasVariable(String expression) {
        return withoutLiterals(expression).contains("$");
    }

    /** Replaces quoted text with as many spaces. */
    private static String withoutLiterals(String expression) {
        StringBuilder syntax = new StringBuilder();
        char quote = 0;
        for (int i = 0; i < expression.length(); i++) {
            char next = expression.charAt(i);
            syntax.append(quote == 0 ? next : ' ');
            if (next == quote) {
                quote = 0;
            } else if (quote == 0 && (next == '\'' || next == '"')) {
                quote = next;
            }
        }
        return syntax.toString();
    }
}
