package org.systole.agent.pvfs2;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.systole.api.agent.ResourceAgent;

/**
 * The founding project's notification resource, where it still stands in a group: it does nothing, and nothing can keep
 * it from succeeding, so that it never delays or blocks the service behind it. People are told by the alert of the same
 * name, {@link ServiceNotifier}.
 */
@Component(service = ResourceAgent.class, property = ResourceAgent.TYPE + "=ocf:external:PVFS2-notify")
public final class NotifyAgent implements ResourceAgent {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private static final Metadata METADATA = new Metadata(
            "Does nothing; a placeholder for the notification that the pvfs2-notify alert now sends",
            ServiceNotifier.PARAMETERS,
            Map.of(
                    Operation.START, LIMIT,
                    Operation.STOP, LIMIT,
                    Operation.MONITOR, LIMIT,
                    Operation.VALIDATE, LIMIT));

    private final StartMarks marks;

    @Activate
    public NotifyAgent() {
        this(Path.of("/run/systole-notify"));
    }

    /** @param marks one file for each instance that is started, until the machine boots */
    NotifyAgent(Path marks) {
        this.marks = new StartMarks(marks);
    }

    @Override
    public Metadata metadata() {
        return METADATA;
    }

    /** Whatever the parameters are, they are not needed. */
    @Override
    public Result run(Request request) {
        return switch (request.operation()) {
            case START -> marks.start(request);
            case STOP -> marks.stop(request);
            case MONITOR -> marks.state(request);
            case VALIDATE -> Result.ok();
            case PROMOTE, DEMOTE, RELOAD, NOTIFY, MIGRATE_TO, MIGRATE_FROM ->
                new Result(
                        Status.UNIMPLEMENTED,
                        "the notification agent does not support "
                                + request.operation().key());
        };
    }
}
