package org.systole.core.command.pacemaker;

import java.util.List;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code crm_master}: the older name of {@code crm_attribute --promotion}, which most agents use. */
public final class CrmMaster implements Command {
    @Override
    public Syntax syntax() {
        return new Syntax(
                "crm_master",
                "shows and changes the promotion score of a resource on a node",
                List.of("[-r RESOURCE] [-N NODE] -G | -v SCORE | -D [-l reboot|forever]"),
                List.of(
                        Option.value('r', "resource", "RESOURCE", "the resource; an agent can omit it")
                                .alias("resource-id"),
                        Option.flag('G', "query", "print the score").alias("get-value"),
                        Option.value('v', "update", "SCORE", "set the score").alias("attr-value"),
                        Option.flag('D', "delete", "delete the score").alias("delete-attr"),
                        Option.value('N', "node", "NODE", "the node; default: the local node")
                                .alias("node-uname"),
                        Option.value('U', "uname", "NODE", "same as --node (Heartbeat's spelling)"),
                        Option.value('l', "lifetime", "TIME", "reboot (default) or forever"),
                        Option.value('d', "default", "SCORE", "score to print if it is not set"),
                        Option.flag('q', "quiet", "print the value only"),
                        Option.flag('Q', "quiet", "same as -q (older spelling)"),
                        Common.LONG_TIMEOUT,
                        Common.REASON,
                        Common.DRY_RUN,
                        Option.value('i', "id", "ID", "the XML id of a permanent score")
                                .alias("attr-id"),
                        Common.VERBOSE),
                List.of("crm_master -r db -N node1 -G", "crm_master -Q -l reboot -v 100"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        return NodeAttributes.promotion(session, session.words().value("resource"));
    }
}
