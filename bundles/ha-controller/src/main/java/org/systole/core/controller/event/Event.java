package org.systole.core.controller.event;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.view.resource.Operation;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Outsider;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.core.state.machine.ActiveResource;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.Restart;
import org.systole.core.state.report.DiagnosticText;
import org.systole.policy.Plan;

/** What the controller is told. Everything from outside is queued as one of these and handled in order. */
public sealed interface Event {
    /** The log applied entries up to this position. */
    record StateAdvanced(Position position, ClusterState state) implements Event {}

    record ViewChanged(View view) implements Event {}

    /** These members of the view are silent, or seem to have gone on without this node; told as long as it lasts. */
    record OutOfTouch(SortedSet<NodeId> members) implements Event {}

    /** The members that do not keep up with the log; only the leader is told. */
    record MembersBehind(SortedSet<NodeId> members) implements Event {}

    record LeadershipChanged(Leadership leadership) implements Event {}

    /** Whether this node's disk takes the log's entries: without, it knows nothing new and counts as being alone. */
    record LogUsable(boolean usable) implements Event {}

    /** Whether the network devices for the services' addresses have a carrier. Comes before each new view. */
    record ServiceNetwork(boolean up) implements Event {}

    /** This node sends no further command for a fencing attempt, not even to switch the target on. */
    record FencingFinished(IntentId attempt) implements Event {}

    /** Time passed; comes several times a second. */
    record Tick() implements Event {}

    /** A node's wall clock showed this when this node's monotonic one showed {@code readMillis}. */
    record ClockRead(NodeId node, long wallMillis, long readMillis) implements Event {}

    /** What came of {@link Effect.Submit}. */
    record Submitted(long ticket, Submission submission) implements Event {}

    /** What came of {@link Effect.Operate}. */
    record OperationEnded(IntentId id, Execution execution) implements Event {}

    /** One run of a monitor begun by {@link Effect.Watch}. */
    record MonitorEnded(MonitorKey key, Execution execution) implements Event {}

    /** What came of {@link Effect.Fence}; {@code PENDING} reports a failed command after the outcome. */
    record FencingEnded(Fencing attempt, Fencing.Outcome outcome, String said) implements Event {
        public FencingEnded {
            said = DiagnosticText.sanitize(said);
        }
    }

    /**
     * What came of {@link Effect.ProveDevice}.
     *
     * @param looked false if the device was needed to fence a node meanwhile, or is gone
     * @param nodes nodes whose outlets were read, or that it lists
     * @param off nodes whose outlets all read as off
     */
    record DeviceProved(
            String device, boolean looked, boolean ok, SortedSet<NodeId> nodes, String said, SortedSet<NodeId> off)
            implements Event {
        public DeviceProved {
            said = DiagnosticText.sanitize(said);
        }

        public DeviceProved(String device, boolean looked, boolean ok, SortedSet<NodeId> nodes, String said) {
            this(device, looked, ok, nodes, said, Collections.emptySortedSet());
        }
    }

    /** This node has lost or regained access to a part of a fence device, such as an SBD disk. */
    record DeviceChanged(String device) implements Event {}

    /**
     * The result of {@link Effect.ReadPower}.
     *
     * @param unread the nodes for which the device was busy or has failed, although it can report their state
     */
    record PowerRead(String device, SortedSet<NodeId> off, SortedSet<NodeId> unread) implements Event {
        public PowerRead(String device, SortedSet<NodeId> off) {
            this(device, off, Collections.emptySortedSet());
        }
    }

    /** The agents and drivers this node offers now. */
    record AgentsChanged(SortedSet<String> offered) implements Event {}

    /** An operator asks this node, as coordinator, for something. */
    record Asked(long ticket, Verb verb) implements Event {}

    /** What came of {@link Effect.FindSeed}: a hand-placed CIB or an empty one, and a cluster id to use. */
    record SeedFound(Element cib, String clusterId) implements Event {}

    /** This process did not run for longer than it may without others giving it up. */
    record Paused(long millis) implements Event {}

    /** This node left the view by itself, because it did not get on; it does again. */
    record WasAway() implements Event {}

    /** What came of {@link Effect.NewLife}. */
    record LifeBegan(Incarnation incarnation) implements Event {}

    /**
     * What came of {@link Effect.MakePlan}.
     *
     * @param plan empty if none could be made
     * @param trouble why not, in a sentence; empty if it was made
     */
    record Planned(PlanRequest request, Optional<Plan> plan, String trouble) implements Event {}

    /** What an earlier process of this boot stored with {@link Effect.RecordActivity}. Comes before other events. */
    record ActivityRestored(List<ActiveResource> records) implements Event {}

    /** Repeated for as long as the machine tries to join. */
    record OutsiderHeard(Outsider outsider) implements Event {}

    /** The operator wants this node to leave. */
    record DrainSelf() implements Event {}

    /** How a submission ended. */
    record Submission(How how, String text) {
        /** The three ways. */
        public enum How {
            /** Committed and accepted; the text names what was refused of it, if anything. */
            ACCEPTED,
            /** Committed and refused, or certainly not committed. */
            REFUSED,
            /** Nobody can tell. */
            UNKNOWN
        }
    }

    /**
     * How an agent operation ended.
     *
     * @param notRun the agent is missing: nothing was done
     * @param restart which of the parameters only a restart takes up
     */
    record Execution(
            boolean notRun, OperationRecord.Ended ended, int rc, String reason, long tookMillis, Restart restart) {
        public Execution {
            reason = DiagnosticText.sanitize(reason);
        }

        /** Of an agent that cannot reload. */
        public Execution(boolean notRun, OperationRecord.Ended ended, int rc, String reason, long tookMillis) {
            this(notRun, ended, rc, reason, tookMillis, Restart.NONE);
        }
    }

    /**
     * A recurring monitor of one activity of a resource.
     *
     * @param since the newest intent when the activity began: another intent makes another activity
     * @param digest digest of the parameters
     * @param operation its other settings; a change of any makes another monitor
     */
    record MonitorKey(
            org.systole.api.model.ResourceId resource,
            long intervalMillis,
            long timeoutMillis,
            IntentId since,
            String digest,
            Optional<Operation> operation)
            implements Comparable<MonitorKey> {
        private static final Comparator<MonitorKey> ORDER = Comparator.comparing(MonitorKey::resource)
                .thenComparingLong(MonitorKey::intervalMillis)
                .thenComparingLong(MonitorKey::timeoutMillis)
                .thenComparing(MonitorKey::since)
                .thenComparing(MonitorKey::digest)
                .thenComparing(
                        key -> key.operation().map(o -> o.meta().toString()).orElse(""));

        @Override
        public int compareTo(MonitorKey other) {
            return ORDER.compare(this, other);
        }
    }
}
