package org.systole.core.command.syntax;

import java.util.List;
import java.util.ServiceLoader;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding;
import org.systole.core.command.session.Session;

/**
 * The subcommands and checks of one kind of service, from another bundle on the class path. They are no OSGi services,
 * because commands also run without a node. Implementations have no state.
 */
public interface CommandExtension {
    List<CommandExtension> INSTALLED =
            ServiceLoader.load(CommandExtension.class, CommandExtension.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();

    /** Where a configuration that is verified comes from. */
    enum Origin {
        CLUSTER,
        FILE,
        /** A file whose import has changed or explained something. */
        IMPORTED_FILE
    }

    void declare(SubcommandTable table);

    /** What {@code systole verify} adds for a usable configuration. It may read this machine's files. */
    List<Finding> verify(Element cib, Origin origin, Session session);
}
