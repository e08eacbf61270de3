package org.systole.core.command.pacemaker;

import java.util.List;
import java.util.Optional;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.NodeAttribute;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;
import org.systole.support.Booleans;

/** {@code crm_standby}: a node in standby stays a member but runs no resources. */
public final class CrmStandby implements Command {
    @Override
    public Syntax syntax() {
        return new Syntax(
                "crm_standby",
                "puts a node in standby, or brings it back online",
                List.of("[-N NODE] -v on|off [-l reboot|forever]", "[-N NODE] --query", "[-N NODE] --delete"),
                List.of(
                        Option.value('N', "node", "NODE", "the node; default: the local node")
                                .alias("node-uname"),
                        Option.value('U', "uname", "NODE", "same as --node (Heartbeat's spelling)"),
                        Option.value('v', "update", "VALUE", "on (true) or off (false)")
                                .alias("attr-value"),
                        Option.flag('G', "query", "print whether the node is in standby")
                                .alias("get-value"),
                        Option.flag('D', "delete", "delete the setting, so that the node runs resources")
                                .alias("delete-attr"),
                        Option.value('l', "lifetime", "TIME", "forever (default) or reboot"),
                        Option.value('i', "id", "ID", "the XML id of the setting")
                                .alias("attr-id"),
                        Option.flag('q', "quiet", "with --query: print the value only"),
                        Option.flag('Q', "quiet", "same as -q (older spelling)"),
                        Common.FORCE,
                        Common.TIMEOUT,
                        Common.REASON,
                        Common.DRY_RUN,
                        Common.VERBOSE),
                List.of("crm_standby -N node2 -v on", "crm_standby -U node2 -v false", "crm_standby -G -N node2"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        words.refuseOperands("specify the node with -N");
        NodeAttribute standby = NodeAttributes.attribute(session, "standby");
        if (words.has("update")) {
            return standby.set(checked(words.need("update")), NodeAttributes.untilReboot(words, "forever"));
        }
        boolean reboot = NodeAttributes.untilReboot(words, "forever");
        if (words.has("delete")) {
            return words.has("lifetime")
                    ? standby.forget(reboot)
                    : NodeAttribute.online(session, NodeAttributes.node(session), CrmAttribute.filter(session));
        }
        return query(session, standby, reboot);
    }

    private static String checked(String value) throws UsageError {
        if (Booleans.parse(value).isPresent()) {
            return value;
        }
        throw new UsageError("'" + value + "' is neither on (true) nor off (false)");
    }

    private static ExitCode query(Session session, NodeAttribute standby, boolean reboot) throws Refusal {
        if (!reboot && !standby.selection().matches().isEmpty()) {
            return CrmAttribute.print(session, "nodes", standby.selection());
        }
        return !reboot && session.words().has("lifetime")
                ? CrmAttribute.print(session, "nodes", "standby", Optional.of("off"))
                : CrmAttribute.print(
                        session, "status", "standby", standby.transientValue().or(() -> Optional.of("off")));
    }
}
