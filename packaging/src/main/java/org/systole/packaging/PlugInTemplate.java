package org.systole.packaging;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The project that authors of plug-ins begin with: the files that the manual prints, so that the two never differ. */
final class PlugInTemplate {
    private static final Pattern FILE = Pattern.compile("(?ms)^\\*\\*`([^`]+)`\\*\\*[^\\n]*\\s*^```\\w*\\n(.*?)^```$");

    private PlugInTemplate() {}

    /** Path to text, of each block of the page that stands below a bold path. */
    static Map<String, String> of(String page) {
        return FILE.matcher(page).results().collect(Collectors.toMap(file -> file.group(1), file -> file.group(2)));
    }
}
