package org.systole.core.command.pacemaker;

import java.util.List;
import java.util.Optional;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.PairFilter;
import org.systole.core.command.operation.PairSelection;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code crm_attribute}: attributes of nodes, and options of the cluster. */
public final class CrmAttribute implements Command {
    private static final List<String> SECTIONS =
            List.of("crm_config", "rsc_defaults", "op_defaults", "nodes", "status");

    @Override
    public Syntax syntax() {
        return new Syntax(
                "crm_attribute",
                "shows and changes cluster options and node attributes",
                List.of(
                        "-n NAME -G | -v VALUE | -D",
                        "-t rsc_defaults|op_defaults -n NAME -G | -v VALUE | -D",
                        "-N NODE [-z] -n NAME -G | -v VALUE | -D [-l reboot|forever]",
                        "-N NODE -P PATTERN -G | -v VALUE | -D -l reboot",
                        "--promotion [RESOURCE] -G | -v VALUE | -D"),
                List.of(
                        Option.value('n', "name", "NAME", "the option or attribute")
                                .alias("attr-name"),
                        Option.flag('G', "query", "print the value").alias("get-value"),
                        Option.value('v', "update", "VALUE", "set the value; value++ and value+=N increment it")
                                .alias("attr-value"),
                        Option.flag('D', "delete", "delete the option or attribute")
                                .alias("delete-attr"),
                        Option.value('N', "node", "NODE", "an attribute of this node")
                                .alias("node-uname"),
                        Option.value('U', "uname", "NODE", "same as --node (Heartbeat's spelling)"),
                        Option.value('l', "lifetime", "TIME", "for node attributes: forever (default) or reboot"),
                        Option.value(
                                'p',
                                "promotion",
                                "[RESOURCE]",
                                "the resource's promotion score on the node; an agent can omit RESOURCE"),
                        Option.flag('z', "utilization", "a utilization attribute (node capacity)"),
                        Option.value('P', "pattern", "REGEX", "all node attributes whose name matches"),
                        Option.value('t', "type", "SECTION", "crm_config (default), rsc_defaults or op_defaults"),
                        Option.value('s', "set-name", "ID", "the set with this id"),
                        Option.value('i', "id", "ID", "the nvpair with this XML id, instead of a name")
                                .alias("attr-id"),
                        Option.value('d', "default", "VALUE", "value to print if it is not set"),
                        Option.flag('q', "quiet", "print the value only"),
                        Option.flag('Q', "quiet", "same as -q (older spelling)"),
                        Option.value(' ', "list-options", "TYPE", "describe the options of a type: cluster"),
                        OptionListing.ALL,
                        Option.ignored('!', "inhibit-policy-engine", ""),
                        Common.FORCE,
                        Common.LONG_TIMEOUT,
                        Common.REASON,
                        Common.DRY_RUN,
                        Common.VERBOSE),
                List.of(
                        "crm_attribute -n no-quorum-policy -G",
                        "crm_attribute -n maintenance-mode -v true",
                        "crm_attribute -N node1 -n rack -v 7"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        words.refuseOperands("specify the name with -n");
        if (words.has("list-options")) {
            return OptionListing.ofCluster(session);
        }
        PairById pair = new PairById(session, words.value("id").orElse(""));
        if (words.has("id") && !words.has("name") && !words.has("promotion")) {
            return words.has("update")
                    ? pair.set(words.value("update").orElse(""))
                    : words.has("delete") ? pair.delete() : pair.print();
        }
        if (words.has("promotion")) {
            return NodeAttributes.promotion(session, words.value("promotion").filter(r -> !r.isEmpty()));
        }
        Optional<String> node = words.value("node").or(() -> words.value("uname"));
        boolean ofNode = node.isPresent() || words.has("utilization") || words.has("lifetime") && !words.has("type");
        String section = words.value("type").orElse(ofNode ? "nodes" : "crm_config");
        if (!SECTIONS.contains(section)) {
            throw new UsageError("there is no section '" + section + "'." + DidYouMean.hint(section, SECTIONS));
        }
        if (ofNode || section.equals("nodes") || section.equals("status")) {
            return new NodeAttributes(session, section.equals("status") ? "reboot" : "forever").run();
        }
        return ofCluster(session, section);
    }

    /** Prints the value of each set that has one. */
    static ExitCode print(Session session, String scope, PairSelection selection) throws Refusal {
        for (Element set : selection.matches()) {
            print(session, scope, selection.name(), set.childOrEmpty("nvpair").attribute("value"));
        }
        return selection.matches().isEmpty() ? print(session, scope, selection.name(), Optional.empty()) : ExitCode.OK;
    }

    static ExitCode print(Session session, String scope, String name, Optional<String> value) throws Refusal {
        Parsed words = session.words();
        String found = value.or(() -> words.value("default"))
                .orElseThrow(
                        () -> new Refusal(ExitCode.NO_SUCH_OBJECT, "There is no '" + name + "' in " + scope + "."));
        session.answer(
                words.has("quiet")
                        ? found
                        : "scope=" + scope + " "
                                + words.value("id").map(id -> "id=" + id).orElse("") + " name=" + name + " value="
                                + found,
                Element.of("attribute", "name", name, "value", found, "scope", scope));
        return ExitCode.OK;
    }

    private static ExitCode ofCluster(Session session, String section) throws Refusal, UsageError {
        Parsed words = session.words();
        String name = words.need("name");
        PairSelection selection = PairSelection.ofSection(session, section, name, filter(session));
        if (words.has("update")) {
            return selection.set(words.value("update").orElse(""));
        }
        return words.has("delete")
                ? selection.delete(section + " option", "There is no '" + name + "' in " + section)
                : print(session, section, selection);
    }

    /** Reads {@code --set-name} and the id of a pair. MBeans and the console cannot name a set. */
    static PairFilter filter(Session session) {
        Parsed words = session.words();
        String program = session.program().equals("crm_resource") ? "crm_resource" : "crm_attribute";
        return new PairFilter(
                words.value("set-name"),
                words.value("nvpair").or(() -> words.value("id")),
                session.terminal().way().matches("socket|file")
                        ? Optional.of(program + " --set-name")
                        : Optional.empty());
    }
}
