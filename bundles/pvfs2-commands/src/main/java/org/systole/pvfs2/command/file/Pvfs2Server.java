package org.systole.pvfs2.command.file;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.support.Booleans;

/** A configured server of a PVFS2 file system. */
public record Pvfs2Server(Primitive primitive) {
    /** The meta attribute that lets a server initialize its disk. Unlike a parameter, it changes without a restart. */
    public static final String INITIALIZE = "pvfs2-initialize";

    public static List<Pvfs2Server> allOf(Configuration configuration) {
        return configuration.resources().stream()
                .flatMap(Resource::primitives)
                .filter(primitive -> primitive.type().equals("PVFS2"))
                .map(Pvfs2Server::new)
                .toList();
    }

    /** The servers that read this file. */
    public static List<Pvfs2Server> allOf(Configuration configuration, String file) {
        return allOf(configuration).stream()
                .filter(server -> server.file().equals(normalized(file)))
                .toList();
    }

    /** Those of the aliases that no server has. None is known if a server has no alias, as up to PVFS2 2.6. */
    public static List<String> withoutResource(Configuration configuration, List<String> aliases) {
        Set<String> configured =
                allOf(configuration).stream().map(Pvfs2Server::alias).collect(Collectors.toCollection(TreeSet::new));
        return aliases.stream()
                .filter(alias -> !configured.contains(alias) && !configured.contains(""))
                .toList();
    }

    /** The path without repeated slashes and {@code .} components. */
    public static String normalized(String file) {
        return file.replaceAll("/(\\.?/)+", "/");
    }

    public String id() {
        return primitive.id().value();
    }

    public String file() {
        return normalized(parameter("fsconfig"));
    }

    /** Empty for a server of PVFS2 2.6 or earlier. */
    public String alias() {
        return parameter("alias");
    }

    public String parameter(String name) {
        return primitive.parameters().getOrDefault(name, "");
    }

    /** Whether {@code systole pvfs2 setup} has created it, and has not seen it run yet. */
    public boolean awaitsFirstStart() {
        return primitive
                .element()
                .children("meta_attributes")
                .flatMap(set -> set.children("nvpair"))
                .anyMatch(pair -> pair.attribute("name", "").equals(INITIALIZE));
    }

    public boolean mayInitializeByAttribute() {
        return Booleans.isTrue(primitive.meta().getOrDefault(INITIALIZE, ""));
    }

    public boolean mayInitializeByParameter() {
        return Booleans.isTrue(parameter("create_storage"));
    }
}
