package org.systole.agent.filesystem;

import java.util.function.BooleanSupplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ExclusiveAccess;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ShowsLife;

/**
 * A file system mounted on one node at a time. Takes the parameters of the OCF agent Filesystem; {@code ocf:external}
 * is how the founding project's configurations call the same.
 */
@Component(
        service = ResourceAgent.class,
        property = {ResourceAgent.TYPE + "=ocf:heartbeat:Filesystem", ResourceAgent.TYPE + "=ocf:external:Filesystem"})
public final class FilesystemAgent implements ResourceAgent, ShowsLife, ExclusiveAccess {
    private final MountAgent agent;

    @Activate
    public FilesystemAgent() {
        this(Machine.local());
    }

    FilesystemAgent(Machine machine) {
        agent = new MountAgent(
                machine, "A file system that is mounted on one node at a time", Settings.parameters("off"));
    }

    @Override
    public Metadata metadata() {
        return agent.metadata();
    }

    @Override
    public Result run(Request request) throws InterruptedException {
        return agent.run(request);
    }

    @Override
    public BooleanSupplier signOfLife(Request request) throws InterruptedException {
        return agent.signOfLife(request);
    }

    @Override
    public Checked<String> identify(Request request) throws InterruptedException {
        return agent.identify(request);
    }
}
