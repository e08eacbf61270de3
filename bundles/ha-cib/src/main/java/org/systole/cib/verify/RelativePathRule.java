package org.systole.cib.verify;

import java.util.Set;

/** Parameters that name a file in most agents, and have lost their leading slash. */
final class RelativePathRule implements Rule {
    private static final Set<String> PATHS = Set.of("pidfile", "conf_dir", "fs_conf_dir");

    @Override
    public void check(Document document, Report report) {
        document.all("nvpair")
                .filter(pair -> pair.parentName().equals("instance_attributes"))
                .forEach(pair -> {
                    String name = pair.element().attribute("name", "");
                    String value = pair.element().attribute("value", "");
                    if (PATHS.contains(name) && !value.isBlank() && !value.startsWith("/")) {
                        report.warning(
                                "relative-path",
                                pair,
                                pair.text() + " has " + name + "=\"" + value
                                        + "\", which is a relative path: it depends on the daemon's working directory",
                                "use /" + value.replaceAll("/+", "/"));
                    }
                });
    }
}
