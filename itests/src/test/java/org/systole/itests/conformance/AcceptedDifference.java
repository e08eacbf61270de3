package org.systole.itests.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A line of accepted-differences.txt.
 *
 * @param name the row of docs/reference/conformance.md that gives the reason
 * @param pattern matches a whole line of the comparison
 */
record AcceptedDifference(String name, Pattern pattern) {
    static List<AcceptedDifference> all() throws IOException {
        List<AcceptedDifference> all = new ArrayList<>();
        String name = "";
        for (String line : Files.readAllLines(Scenario.resources().resolve("accepted-differences.txt"))) {
            if (line.startsWith(" ")) {
                all.add(new AcceptedDifference(
                        name, Pattern.compile(line.strip().replace("~", "[^ ]+"))));
            } else if (!line.startsWith("#")) {
                name = line;
            }
        }
        return all;
    }

    boolean explains(String difference) {
        return pattern.matcher(difference).matches();
    }
}
