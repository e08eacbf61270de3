package org.systole.support;

import java.util.Collection;
import java.util.Optional;

/** The known name that a mistyped one was probably meant to be. */
public final class Nearest {
    /** A suggestion costs the product of the lengths, for every name. */
    private static final long MAX_COST = 1_000_000;

    private Nearest() {}

    /** The nearest of the names, at most a third of the letters away; the alphabetically first of equals. */
    public static Optional<String> to(String name, Collection<String> names) {
        if ((long) name.length() * name.length() > MAX_COST / Math.max(1, names.size())) {
            return Optional.empty();
        }
        String best = null;
        int bestDistance = Math.max(1, name.length() / 3) + 1;
        String one = folded(name);
        for (String candidate : names) {
            int atLeast = Math.abs(name.length() - candidate.length());
            int toBeat = best != null && candidate.compareTo(best) < 0 ? bestDistance + 1 : bestDistance;
            int distance = atLeast < toBeat ? distance(one, folded(candidate)) : atLeast;
            if (distance < toBeat) {
                best = candidate;
                bestDistance = distance;
            }
        }
        return Optional.ofNullable(best);
    }

    /** "did you mean X?" as a remedy, or the other one where nothing is near. */
    public static String hint(String name, Collection<String> names, String otherwise) {
        return to(name, names).map(n -> "did you mean '" + n + "'?").orElse(otherwise);
    }

    private static String folded(String name) {
        return name.toLowerCase(java.util.Locale.ROOT).replace('_', '-');
    }

    /** Letters to add, drop, replace or swap with their neighbour. */
    private static int distance(String a, String b) {
        int[][] d = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                d[i][j] = i == 0 || j == 0 ? i + j : step(a, b, d, i, j);
            }
        }
        return d[a.length()][b.length()];
    }

    private static int step(String a, String b, int[][] d, int i, int j) {
        int replaced = d[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        int best = Math.min(replaced, 1 + Math.min(d[i - 1][j], d[i][j - 1]));
        boolean swapped = i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
        return swapped ? Math.min(best, d[i - 2][j - 2] + 1) : best;
    }
}
