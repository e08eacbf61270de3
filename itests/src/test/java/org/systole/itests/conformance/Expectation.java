package org.systole.itests.conformance;

import java.util.List;

/** A condition on the calls of one step. It defines orders between resources, and shows that a setting took effect. */
record Expectation(String text) {
    boolean holds(String product, List<Call> calls) {
        String[] words = text.split(" ", 2);
        String[] arguments = words[1].split(" ", 2);
        return switch (words[0]) {
            case "pacemaker:", "systole:" ->
                !words[0].equals(product + ":") || new Expectation(words[1]).holds(product, calls);
            case "no" -> matching(calls, words[1]).isEmpty();
            case "count" -> matching(calls, arguments[1]).size() == Integer.parseInt(arguments[0]);
            case "concurrency" -> concurrency(matching(calls, arguments[1])) == Integer.parseInt(arguments[0]);
            case "seconds" -> beginsWithin(matching(calls, arguments[1]), arguments[0].split("-", 2));
            default -> isOrdered(calls);
        };
    }

    private static List<Call> matching(List<Call> calls, String pattern) {
        return calls.stream().filter(call -> call.matches(pattern)).toList();
    }

    private static long concurrency(List<Call> calls) {
        return calls.stream()
                .mapToInt(call -> call.span().begin())
                .mapToLong(line -> calls.stream()
                        .filter(call -> call.span().begin() <= line
                                && line < call.span().end())
                        .count())
                .max()
                .orElse(0);
    }

    private static boolean beginsWithin(List<Call> calls, String[] range) {
        return calls.stream()
                .limit(1)
                .mapToDouble(call -> call.span().seconds())
                .anyMatch(
                        seconds -> seconds >= Double.parseDouble(range[0]) && seconds <= Double.parseDouble(range[1]));
    }

    /** Each pattern matches a call, and all of its calls end before any call of the next pattern begins. */
    private boolean isOrdered(List<Call> calls) {
        int end = -1;
        for (String pattern : text.split(" < ", -1)) {
            List<Call> matches = matching(calls, pattern);
            if (matches.isEmpty() || matches.get(0).span().begin() < end) {
                return false;
            }
            end = matches.stream().mapToInt(call -> call.span().end()).max().orElseThrow();
        }
        return true;
    }
}
