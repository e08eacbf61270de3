package org.systole.core.membership;

import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.core.model.Position;
import org.systole.core.state.report.PairLog;

/** A {@link PairLog} as one line of a {@link Passport}. A later version that adds something uses another line. */
final class PairLogCodec {
    private static final int FIRST_CLAIM = 5;
    private static final int CLAIM_FIELDS = 3;

    private PairLogCodec() {}

    static String format(PairLog log) {
        StringBuilder line = new StringBuilder(log.id() + "," + log.serving() + "," + log.admission() + ","
                + log.soleVoter() + "," + log.aloneSince());
        log.claims().forEach((id, fork) -> line.append("," + id + "," + fork.term() + "," + fork.index()));
        return line.toString();
    }

    static PairLog parse(String line) {
        String[] fields = line.split(",", -1);
        SortedMap<String, Position> claims = new TreeMap<>();
        for (int i = FIRST_CLAIM; i < fields.length; i += CLAIM_FIELDS) {
            claims.put(fields[i], new Position(Long.parseLong(fields[i + 1]), Long.parseLong(fields[i + 2])));
        }
        return new PairLog(
                fields[0],
                claims,
                Boolean.parseBoolean(fields[1]),
                Long.parseLong(fields[2]),
                Boolean.parseBoolean(fields[3]),
                Long.parseLong(fields[4]));
    }
}
