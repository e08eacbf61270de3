package org.systole.packaging;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Files of packages that say what is elsewhere in the sources, in another form. */
final class PackageTexts {
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEE, dd MMM yyyy", Locale.ENGLISH);

    private PackageTexts() {}

    static String changelog(String version, String date) {
        return "systole (" + version
                + ") stable; urgency=medium\n\n  * See /usr/share/systole/CHANGELOG.md for the changes in this"
                + " version.\n\n -- Systole <systole@example.org>  " + DAY.format(LocalDate.parse(date))
                + " 00:00:00 +0000\n";
    }

    /** The unit for where packages put the commands, without the lines for those who unpack an archive. */
    static String unit(String text) {
        return text.substring(text.indexOf("[Unit]")).replace("/opt/systole", "/usr/share/systole");
    }

    /** @param notice whose works are in the distribution, and under which licences */
    static String copyright(String notice) {
        return notice + "\nOn Debian, the Apache License 2.0 is in /usr/share/common-licenses/Apache-2.0.\n";
    }
}
