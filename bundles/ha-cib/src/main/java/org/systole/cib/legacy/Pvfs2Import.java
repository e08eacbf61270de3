package org.systole.cib.legacy;

import java.util.Map;
import java.util.Set;
import org.systole.cib.Element;

/** Adapts PVFS2 resources to the differences between Heartbeat's scripts and the built-in agent. */
final class Pvfs2Import {
    private static final String SERVER = "PVFS2";

    /** The parameters that are paths, by resource type. */
    private static final Map<String, Set<String>> PATHS = Map.of(
            SERVER,
            Set.of("fsconfig", "serverconfig", "pidfile"),
            "PVFS2-notify",
            Set.of("conf_dir"),
            "external/pvfs2-stonith-plugin",
            Set.of("fs_conf_dir"));

    private final Notebook notes;

    Pvfs2Import(Notebook notes) {
        this.notes = notes;
    }

    /** Takes the resources section, or an element in it, in either dialect. */
    Element apply(Element element) {
        String type = element.attribute("type", "");
        if (!PATHS.containsKey(type)) {
            return element.mapChildren(this::apply);
        }
        if (type.equals(SERVER) && element.name().equals("primitive")) {
            explainStorage(element);
        }
        return withAbsolutePaths(element, PATHS.get(type));
    }

    private Element withAbsolutePaths(Element element, Set<String> names) {
        String name = element.attribute("name", "");
        String value = element.attribute("value", "");
        if (!element.name().equals("nvpair") || !names.contains(name) || value.isBlank() || value.startsWith("/")) {
            return element.mapChildren(child -> withAbsolutePaths(child, names));
        }
        String absolute = ("/" + value).replaceAll("/+", "/");
        notes.warning(element, name + "=" + value + " is a relative path: changed to " + absolute);
        return element.with("value", absolute);
    }

    /** The import does not grant the permission, because a server with data would then initialize a wrong disk. */
    private void explainStorage(Element server) {
        if (server.descendants()
                .noneMatch(pair -> pair.attribute("name", "").matches("create_storage|pvfs2-initialize"))) {
            notes.warning(
                    server,
                    Words.text(server) + " no longer creates a missing storage space, and does not start without one;"
                            + " only if its disk is new, run: systole resource update " + server.id()
                            + " meta pvfs2-initialize=true");
        }
    }
}
