package org.systole.core.command;

import java.util.List;
import java.util.Optional;
import org.systole.api.agent.AgentTemplate;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.FencingLine;
import org.systole.cib.report.UnreachableAddresses;
import org.systole.core.command.ClusterAccess.FencingRecord;
import org.systole.core.console.ProductVersion;
import org.systole.core.request.NotAllowed;
import org.systole.core.status.StatusModel;
import org.systole.policy.state.ClusterReports;

/** Computes the status of a snapshot when it is first needed, once for all interfaces. Thread-safe. */
public final class LazyStatus {
    /** Successive snapshots of a node share their configuration and most of their histories. */
    private static final ClusterReports.Cache REPORTS = new ClusterReports.Cache();

    private final StatusModel.Input input;
    private final List<FencingRecord> fencing;
    private final Element shown;
    private final Optional<String> refusal;
    private final UnreachableAddresses unreachable;
    private ClusterReport report;
    private StatusModel status;

    public LazyStatus(StatusModel.Input input, List<FencingRecord> fencing) {
        this(input, fencing, input.cib(), Optional.empty());
    }

    /** With a refusal, the caller may read too little of the CIB for a correct status. */
    public LazyStatus(StatusModel.Input input, List<FencingRecord> fencing, Element shown, Optional<String> refusal) {
        this(input, fencing, shown, refusal, UnreachableAddresses.NONE);
    }

    private LazyStatus(
            StatusModel.Input input,
            List<FencingRecord> fencing,
            Element shown,
            Optional<String> refusal,
            UnreachableAddresses unreachable) {
        this.unreachable = unreachable;
        this.input = input;
        this.fencing = fencing;
        this.shown = shown;
        this.refusal = refusal;
    }

    /** Forecasts still use the whole CIB, because a masked secret would look like a changed one. */
    LazyStatus showing(Element masked) {
        return new LazyStatus(input, fencing, masked, refusal, unreachable);
    }

    /** The same with the nodes' reports of their links, which the CIB does not have. */
    public LazyStatus with(UnreachableAddresses addresses) {
        return new LazyStatus(input, fencing, shown, refusal, addresses);
    }

    UnreachableAddresses unreachable() {
        return unreachable;
    }

    StatusModel.Input input() {
        return input;
    }

    List<FencingRecord> fencing() {
        return fencing;
    }

    public boolean isRefused() {
        return refusal.isPresent();
    }

    synchronized StatusModel status() {
        if (status == null) {
            status = new StatusModel(input, report());
        }
        return status;
    }

    public synchronized ClusterReport report() {
        if (refusal.isPresent()) {
            throw new NotAllowed(refusal.get());
        }
        if (report == null) {
            List<FencingLine> lines = fencing.stream()
                    .map(f -> new FencingLine(
                            f.target().value(),
                            f.how(),
                            f.device(),
                            f.executor(),
                            f.outcome(),
                            f.reason(),
                            f.started(),
                            f.ended()))
                    .toList();
            report = REPORTS.report(
                    shown,
                    new ClusterReport.Surroundings("systole", ProductVersion.VALUE, this::note, lines, unreachable),
                    input.time());
        }
        return report;
    }

    private String note(String agent) {
        if (input.agents().isEmpty()) {
            return "";
        }
        return switch (agent) {
            case "bundle" -> "bundles are not managed";
            case "ocf:pacemaker:remote" -> "the worker is not connected";
            default ->
                input.agents().values().stream().anyMatch(offered -> AgentTemplate.covers(offered, agent))
                        ? ""
                        : "agent missing";
        };
    }
}
