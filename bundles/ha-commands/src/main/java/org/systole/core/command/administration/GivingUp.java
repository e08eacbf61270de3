package org.systole.core.command.administration;

import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.core.command.ExitCode;
import org.systole.core.command.LostMajority;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;

/** {@code systole give-up NODE...}: goes on without a majority that is lost for ever. */
public final class GivingUp {
    private GivingUp() {}

    public static ExitCode run(Session session) throws Refusal, UsageError {
        session.words().operand(1, "the list of permanently lost nodes");
        List<String> names = session.words().operands();

        SortedSet<NodeId> lost = new TreeSet<>();
        for (String name : names.subList(1, names.size())) {
            lost.add(session.node(name));
        }
        if (!session.words().has("confirm")) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed. Add --confirm to confirm that these nodes are powered off and will stay off"
                            + " until their disks are wiped: " + names(lost)
                            + ". A resource that is still running on one of them would run twice and destroy its data.");
        }
        LostMajority majority = session.cluster().lostMajority();
        session.effect().announce(List.of(names(session.snapshot().present()) + " give up " + names(lost)));
        if (session.isDryRun()) {
            try {
                majority.check(lost);
            } catch (LostMajority.Refused e) {
                throw new Refusal(ExitCode.UNSAFE, e.getMessage());
            }
            session.data("changed", true);
            session.println(names(session.snapshot().present()) + " would continue without " + names(lost) + ".");
            return ExitCode.OK;
        }
        try {
            majority.giveUp(lost, session.origin());
        } catch (LostMajority.Refused e) {
            session.record("refused: " + e.getMessage());
            throw new Refusal(ExitCode.UNSAFE, e.getMessage());
        }
        session.record("done: gave up " + lost);
        session.data("changed", true);
        session.println("The cluster continues without " + names(lost) + "; its nodes are "
                + names(session.snapshot().present())
                + ". Before you start one of the lost nodes again, delete its data (rm -r /var/lib/systole), then join"
                + " it to the cluster.");
        return ExitCode.OK;
    }

    private static String names(Collection<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining(", "));
    }
}
