package org.systole.core.command.procedure;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.report.OperationLine;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.resource.TargetRole;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.request.Verb;
import org.systole.core.status.CompositeProblems;
import org.systole.core.status.CompositeProblems.Check;

/** A composite service whose part a drill moves, and whose own check therefore judges the drill. */
record DrillComposite(String id) {
    /** The enabled ones that need this service. */
    static List<DrillComposite> needing(Snapshot now, String part) {
        Configuration configuration = Configuration.of(now.cib());
        return configuration.resource(new ResourceId(part)).stream()
                .flatMap(Resource::primitives)
                .flatMap(member -> configuration.composites().needing(member.id()).stream())
                .distinct()
                .filter(service -> configuration.resource(new ResourceId(service)).stream()
                        .flatMap(Resource::primitives)
                        .anyMatch(check -> check.targetRole() != TargetRole.STOPPED))
                .map(DrillComposite::new)
                .toList();
    }

    private List<Check> checks(Snapshot now) {
        return now.report().resources().stream()
                .filter(item -> item.id().equals(id))
                .flatMap(item -> CompositeProblems.checks(now.report(), item).stream())
                .toList();
    }

    /** Only a changed result of a monitor is recorded, so a new one needs the old ones to be cleared. */
    List<Verb> repetition(Snapshot now, String origin) {
        return checks(now).stream()
                .map(Check::resource)
                .distinct()
                .<Verb>map(resource -> new Verb.CleanUp(new ResourceId(resource), Optional.empty(), origin))
                .toList();
    }

    private Stream<Check> repeated(Snapshot before, Snapshot now) {
        int last = checks(before).stream()
                .flatMap(check -> check.result().stream())
                .mapToInt(OperationLine::call)
                .max()
                .orElse(0);
        return checks(now).stream()
                .filter(check ->
                        check.result().filter(line -> line.call() > last).isPresent());
    }

    boolean hasVerdict(Snapshot before, Snapshot now) {
        int expected = Math.max(checks(now).size(), Math.min(1, checks(before).size()));
        return repeated(before, now).anyMatch(Check::passed)
                || repeated(before, now).count() >= expected;
    }

    /** Why no instance has passed since the first snapshot. */
    Optional<String> failure(Snapshot before, Snapshot now) {
        if (repeated(before, now).anyMatch(Check::passed)) {
            return Optional.empty();
        }
        return Optional.of(repeated(before, now)
                .findFirst()
                .map(check -> "on " + check.node() + ": "
                        + check.result().orElseThrow().reason())
                .orElse("it runs on no node"));
    }
}
