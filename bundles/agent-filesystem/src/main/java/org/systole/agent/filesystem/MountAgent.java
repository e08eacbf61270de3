package org.systole.agent.filesystem;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Metadata;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.agent.Steps;
import org.systole.api.linux.RecentFile;
import org.systole.api.process.Deadline;

/** What both agents of this bundle do; they differ in one default. */
final class MountAgent {
    private final Machine machine;
    private final Metadata metadata;
    private final Probes probes = new Probes();
    private final MountValidation validation = new MountValidation();
    private final RecentFile mountinfo = new RecentFile(Path.of("/proc/self/mountinfo"));

    MountAgent(Machine machine, String description, List<Parameter> parameters) {
        this.machine = machine;
        this.metadata = new Metadata(
                description,
                parameters,
                Map.of(
                        Operation.START, Duration.ofSeconds(60),
                        Operation.STOP, Duration.ofSeconds(60),
                        Operation.MONITOR, Duration.ofSeconds(40),
                        Operation.VALIDATE, Duration.ofSeconds(10)));
    }

    Metadata metadata() {
        return metadata;
    }

    Result run(Request request) throws InterruptedException {
        Settings settings = new Settings(request);
        Deadline deadline = Deadline.in(request.timeout(), machine.ticker());
        Call call = new Call(machine, settings, deadline, new Steps(machine.ticker()));
        Optional<Result> refusal = metadata.refusal(request).or(settings::problem);
        if (refusal.isPresent()) {
            return Unconfigured.answer(call, refusal.get());
        }
        return switch (request.operation()) {
            case START -> new MountStart(call).start();
            case STOP -> new MountStop(call).stop();
            case MONITOR -> new MountMonitor(call, probes).monitor();
            case VALIDATE -> validation.validate(call);
            case PROMOTE, DEMOTE, RELOAD, NOTIFY, MIGRATE_TO, MIGRATE_FROM ->
                new Result(
                        Status.UNIMPLEMENTED,
                        "the file system agent does not support "
                                + request.operation().key());
        };
    }

    /** Invalid parameters are left to the operation to report. A slow disk must not make a monitor time out. */
    Checked<String> identify(Request request) throws InterruptedException {
        Settings settings = new Settings(request);
        if (metadata.refusal(request).or(settings::problem).isPresent()) {
            return Checked.of("");
        }
        Duration limit = request.timeout().dividedBy(request.operation() == Operation.START ? 1 : 4);
        return DiskIdentity.of(
                new Call(machine, settings, Deadline.in(limit, machine.ticker()), new Steps(machine.ticker())));
    }

    /** Of what a monitor has just found mounted. */
    BooleanSupplier signOfLife(Request request) throws InterruptedException {
        Deadline deadline = Deadline.in(request.timeout(), machine.ticker());
        Call call = new Call(machine, new Settings(request), deadline, new Steps(machine.ticker()));
        Checked<String> point = MountPoint.of(call, call.mounts());
        return point.isRefused() ? () -> true : new StillMounted(mountinfo, point.value());
    }
}
