package org.systole.core.command.session;

import java.util.List;

/** A table in plain text. */
public final class Columns {
    /** A longer cell, such as the command line of a bulk change, does not widen the other rows. */
    private static final int WIDEST = 200;

    private Columns() {}

    /** Rows with cells padded to the widest of their column; all rows have as many cells as the first. */
    public static String of(List<List<String>> rows) {
        int columns = rows.get(0).size();
        int[] widths = new int[columns];
        rows.forEach(row -> {
            for (int i = 0; i < columns; i++) {
                int length = row.get(i).length();
                widths[i] = length > WIDEST ? widths[i] : Math.max(widths[i], length);
            }
        });
        StringBuilder out = new StringBuilder();
        rows.forEach(row -> {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < columns; i++) {
                line.append(row.get(i))
                        .append(" ".repeat(Math.max(0, widths[i] - row.get(i).length()) + 2));
            }
            out.append(line.toString().stripTrailing()).append('\n');
        });
        return out.toString();
    }
}
