package org.systole.cli.device;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Metadata;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.core.command.FencingTools;
import org.systole.core.state.DeviceReports;

/** The metadata of the drivers and agents of an installation, without a node. They are loaded when needed. */
public final class DeployedTools implements FencingTools, AutoCloseable {
    private final DeployedDrivers drivers;

    /**
     * @param home where the distribution is
     * @param base the directory of a node, whose plug-ins go first, if there is one
     * @param complain told of plug-ins that cannot be used, one line each
     */
    public DeployedTools(Path home, Optional<Path> base, Consumer<String> complain) {
        this.drivers = new DeployedDrivers(home, base, problem -> complain.accept(problem + "\n"));
    }

    @Override
    public Optional<Metadata> metadata(String type) {
        try {
            return Optional.of(drivers.driver(type).metadata());
        } catch (Wrong e) {
            // A driver that is missing here may well be there on the nodes; what it knows cannot be told.
            return Optional.empty();
        }
    }

    /** See {@link org.systole.core.command.ClusterAccess#describe}; only for resource agents. */
    public Optional<String> describe(String agent) {
        try {
            return drivers.describe(agent);
        } catch (Wrong e) {
            return Optional.empty();
        }
    }

    @Override
    public SortedSet<String> types() {
        return NONE.types();
    }

    @Override
    public Optional<Outcome> look(String device, Kind kind, Duration timeout) {
        return Optional.empty();
    }

    @Override
    public DeviceReports reports() {
        return DeviceReports.NONE;
    }

    @Override
    public void close() {
        drivers.close();
    }
}
