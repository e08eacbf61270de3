package org.systole.core.controller.event;

import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.notify.ClusterEvent;
import org.systole.cib.view.resource.Definition;
import org.systole.core.request.Answer;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.machine.ActiveResource;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;

/** What the controller wants done; the edge does it and reports back as an {@link Event}. */
public sealed interface Effect {
    <R> R accept(Visitor<R> visitor);

    /** One method per kind, so that a new kind is noticed everywhere. */
    interface Visitor<R> {
        R submit(Submit effect);

        R operate(Operate effect);

        R recordActivity(RecordActivity effect);

        R watch(Watch effect);

        R unwatch(Unwatch effect);

        R fence(Fence effect);

        R takeOver(TakeOver effect);

        R proveDevice(ProveDevice effect);

        R readPower(ReadPower effect);

        R feedWatchdog(FeedWatchdog effect);

        R findSeed(FindSeed effect);

        R reply(Reply effect);

        R newLife(NewLife effect);

        R leave(Leave effect);

        R announce(Announce effect);

        R makePlan(MakePlan effect);

        R resetMachine(ResetMachine effect);

        R say(Say effect);
    }

    /** Gets the entry into the log: proposes it if this node leads, else passes it to the leader. */
    record Submit(long ticket, Entry entry) implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.submit(this);
        }
    }

    /**
     * Carries out an operation on this node.
     *
     * @param definition what with; empty where that is not known
     */
    record Operate(IntentId id, Intent intent, Optional<Definition> definition) implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.operate(this);
        }
    }

    /** Stores or removes this node's own record of a resource, before any later {@link Operate} begins. */
    record RecordActivity(ResourceId resource, Optional<ActiveResource> record) implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.recordActivity(this);
        }
    }

    /**
     * Begins a recurring monitor.
     *
     * @param startDelay the least time before its first run
     */
    record Watch(Event.MonitorKey key, Duration startDelay) implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.watch(this);
        }
    }

    /** Ends a recurring monitor. */
    record Unwatch(Event.MonitorKey key) implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.unwatch(this);
        }
    }

    /**
     * Drives a fencing device from this node.
     *
     * @param alreadyOff whether the same devices have just confirmed the same order for a two-node takeover
     */
    record Fence(Fencing attempt, boolean alreadyOff) implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.fence(this);
        }
    }

    /** Executes a step of a two-node takeover. {@link Event.Submitted} reports its result. */
    record TakeOver(long ticket, TakeoverStep step) implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.takeOver(this);
        }
    }

    /** Looks at a fencing device from this node, changing nothing; {@link Event.DeviceProved} comes of it. */
    record ProveDevice(String device, Set<NodeId> nodes) implements Effect {
        public ProveDevice {
            nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.proveDevice(this);
        }
    }

    /** Asks a fence device which of the nodes are off, and switches nothing. {@link Event.PowerRead} must follow. */
    record ReadPower(String device, Set<NodeId> nodes) implements Effect {
        public ReadPower {
            nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.readPower(this);
        }
    }

    /** Feeds the machine's watchdog, if it has one that is to be used. */
    record FeedWatchdog() implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.feedWatchdog(this);
        }
    }

    /** Looks for a hand-placed CIB on all present nodes. */
    record FindSeed() implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.findSeed(this);
        }
    }

    /** Answers an operator. */
    record Reply(long ticket, Answer answer) implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.reply(this);
        }
    }

    /** Begins a new life of this node: what it did alone is to be probed like anything else. */
    record NewLife() implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.newLife(this);
        }
    }

    /**
     * Leaves the cluster and ends the process.
     *
     * @param stopsWatchdog false if other nodes may wait for the reset of this machine
     */
    record Leave(String why, boolean stopsWatchdog) implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.leave(this);
        }
    }

    /** Tells the notifiers. */
    record Announce(ClusterEvent event, boolean logged) implements Effect {
        /** What no other node can read off the log. */
        public Announce(ClusterEvent event) {
            this(event, false);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.announce(this);
        }
    }

    /** Makes a plan beside the controller; {@link Event.Planned} comes for each, whatever happens. */
    record MakePlan(PlanRequest request) implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.makePlan(this);
        }
    }

    /** Resets this machine at once, without a word to anybody, so that nothing runs on it any more. */
    record ResetMachine(String why) implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.resetMachine(this);
        }
    }

    /** A line for the log. */
    record Say(Level level, String text) implements Effect {
        /** As in the log. */
        public enum Level {
            ERROR,
            WARN,
            INFO,
            DEBUG
        }

        public static Say info(String text) {
            return new Say(Level.INFO, text);
        }

        public static Say debug(String text) {
            return new Say(Level.DEBUG, text);
        }

        public static Say warn(String text) {
            return new Say(Level.WARN, text);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.say(this);
        }
    }
}
