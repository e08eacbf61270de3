package org.systole.core.command;

import java.util.List;
import java.util.ServiceLoader;
import org.systole.core.model.Problem;
import org.systole.core.state.ClusterState;

/** The problems of one kind of service, from another bundle on the class path. Implementations are thread-safe. */
public interface StatusExtension {
    List<StatusExtension> INSTALLED =
            ServiceLoader.load(StatusExtension.class, StatusExtension.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();

    /** Is called for every status, so it must be quick and do no I/O. */
    List<Problem> problems(ClusterState state);
}
