package org.systole.core.command.pacemaker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.legacy.LegacyImport;
import org.systole.cib.legacy.PartImport;
import org.systole.cib.patch.FieldDigest;
import org.systole.core.command.ExitCode;
import org.systole.core.command.monitoring.CibQuery;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code cibadmin}: reads and changes the configuration as XML. */
public final class Cibadmin implements Command {
    private static final List<String> SCOPES = List.of(
            "configuration",
            "crm_config",
            "nodes",
            "resources",
            "constraints",
            "rsc_defaults",
            "op_defaults",
            "acls",
            "fencing-topology",
            "tags",
            "alerts",
            "status",
            "cib",
            "all");

    /** What each command option asks for. */
    private static final Map<String, Operation> CHANGES = new TreeMap<>(Map.of(
            "create", Operation.CREATE,
            "modify", Operation.MODIFY,
            "replace", Operation.REPLACE,
            "delete", Operation.DELETE,
            "delete-all", Operation.DELETE_ALL,
            "patch", Operation.PATCH,
            "bump", Operation.BUMP,
            "erase", Operation.ERASE,
            "upgrade", Operation.UPGRADE));

    @Override
    public Syntax syntax() {
        return new Syntax(
                "cibadmin",
                "reads and changes the cluster's configuration as XML",
                List.of(
                        "--query [-o SECTION | -A XPATH]",
                        "--create|--modify|--replace|--delete [-o SECTION | -A XPATH] -x FILE",
                        "--bump | --erase --force | --upgrade"),
                options(),
                List.of(
                        "cibadmin -Q > cib.xml",
                        "cibadmin -R -x cib.xml",
                        "cibadmin -Q -A \"//primitive[@id='web']\"",
                        "cibadmin -D -X '<primitive id=\"old\"/>' --dry-run"));
    }

    private static List<Option> options() {
        return List.of(
                Option.flag('Q', "query", "print the CIB, or the selected part"),
                Option.flag('C', "create", "add the XML; fails if the object exists"),
                Option.flag('M', "modify", "merge the XML into the element with the same name and id"),
                Option.flag('R', "replace", "replace the element with the same name and id, or the whole CIB"),
                Option.flag('D', "delete", "remove the first object that matches the XML or XPath"),
                Option.flag('d', "delete-all", "remove every object that matches"),
                Option.flag('P', "patch", "apply an XML diff"),
                Option.flag('B', "bump", "increment the epoch and change nothing else"),
                Option.flag('u', "upgrade", "upgrade the configuration to the latest schema"),
                Option.flag('E', "erase", "erase the configuration; requires --force"),
                Option.flag('a', "empty", "print an empty configuration").alias("blank"),
                Option.flag('5', "md5-sum", "print the XML's on-disk digest, as Pacemaker computes it"),
                Option.flag('6', "md5-sum-versioned", "print the versioned digest that nodes and patches use"),
                Option.value('o', "scope", "SECTION", "only this section: " + String.join(", ", SCOPES)),
                Option.value('A', "xpath", "XPATH", "only the elements that match"),
                Option.flag('e', "node-path", "with --query --xpath: print the paths of the matches"),
                Option.flag('n', "no-children", "with --query: omit child elements"),
                Option.value('x', "xml-file", "FILE", "read the XML from a file"),
                Option.value('X', "xml-text", "XML", "read the XML from this argument"),
                Option.flag('p', "xml-pipe", "read the XML from standard input"),
                Option.flag('c', "allow-create", "with --modify: create missing elements"),
                Option.flag('f', "force", "proceed despite a rejected value or a fencing; required by --erase"),
                Option.value('U', "user", "USER", "with --query: only what the ACLs let this user read"),
                Option.perhaps('S', "show-access", "FORM", "with --user: show the user's permissions; text or color"),
                Option.value('N', "node", "NODE", "ignored; all nodes have the same CIB")
                        .alias("host"),
                Option.flag('l', "local", "ignored; reads are always local"),
                Option.flag('s', "sync-call", "ignored; changes are always synchronous"),
                Common.TIMEOUT,
                Common.REASON,
                Common.DRY_RUN,
                Option.ignored('b', "no-bcast", ""),
                Option.flag('!', "version", "same as -$"),
                Option.flag('$', "version", "print the version"),
                Common.VERBOSE);
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        words.refuseOperands("specify the XML with -x, -X or -p");
        List<String> asked = words.given(CHANGES.keySet());
        if (words.has("empty")) {
            session.print(Xml.print(empty()));
            return ExitCode.OK;
        }
        if (words.has("md5-sum") || words.has("md5-sum-versioned")) {
            return digest(session);
        }
        if (words.has("user") && !words.has("query")) {
            throw new UsageError("--user requires --query; changes are always made as the calling user");
        }
        if (words.has("query") && asked.isEmpty()) {
            return CibQuery.run(session, xpath(words));
        }
        if (asked.size() != 1 || words.has("query")) {
            throw new UsageError(
                    "specify exactly one of --query, --create, --modify, --replace, --delete, --delete-all, --patch,"
                            + " --bump, --upgrade, --erase");
        }
        return change(session, asked.get(0));
    }

    private static ExitCode digest(Session session) throws Refusal, UsageError {
        Element given = given(session).orElseThrow(() -> new UsageError("specify the XML with -x, -X or -p"));
        session.println(session.words().has("md5-sum") ? FieldDigest.onDisk(given) : FieldDigest.versioned(given));
        return ExitCode.OK;
    }

    private static Element empty() {
        return Element.of("cib", "crm_feature_set", LegacyImport.FEATURES, "validate-with", LegacyImport.SCHEMA)
                .with("epoch", "1")
                .with("num_updates", "0")
                .with("admin_epoch", "0")
                .and(Element.of("configuration")
                        .and(Element.of("crm_config"))
                        .and(Element.of("nodes"))
                        .and(Element.of("resources"))
                        .and(Element.of("constraints")))
                .and(Element.of("status"));
    }

    /** The place asked for as XPath, which goes before a scope; empty for the whole document. */
    private static String xpath(Parsed words) throws UsageError {
        Optional<String> scope = words.value("scope");
        if (words.has("xpath") || scope.isEmpty()) {
            return words.value("xpath").orElse("");
        }
        if (!SCOPES.contains(scope.get())) {
            throw new UsageError("there is no section '" + scope.get() + "'." + DidYouMean.hint(scope.get(), SCOPES));
        }
        return switch (scope.get()) {
            case "cib", "all" -> "";
            case "configuration", "status" -> "/cib/" + scope.get();
            default -> "/cib/configuration/" + scope.get();
        };
    }

    private static ExitCode change(Session session, String option) throws Refusal, UsageError {
        Parsed words = session.words();
        Operation operation = CHANGES.get(option);
        if (operation == Operation.UPGRADE && !words.has("force")) {
            throw new Refusal(
                    ExitCode.UNSAFE, "This would upgrade the schema of the whole configuration; repeat with --force.");
        }
        if (operation == Operation.ERASE && !words.has("force")) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "This would erase the whole configuration and stop every resource; repeat with --force.");
        }
        if (operation == Operation.MODIFY && words.has("allow-create")) {
            operation = Operation.MODIFY_OR_CREATE;
        }
        Optional<Element> payload = given(session).map(x -> modern(session, x));
        if (payload.isPresent() && !words.has("force")) {
            needKnownSchema(payload.get().attribute("validate-with", "none"));
        }
        try {
            return session.change(operation, xpath(words), payload);
        } catch (Refusal e) {
            if (operation == Operation.CREATE && e.code() == ExitCode.EXISTS) {
                payload.ifPresent(p -> session.print(Xml.print(notCreated(p))));
            }
            throw e;
        }
    }

    private static void needKnownSchema(String schema) throws Refusal {
        if (!schema.matches("none|pacemaker-(3\\.\\d+|4\\.0|next)")) {
            throw new Refusal(
                    ExitCode.CONFIGURATION,
                    "the XML uses the schema " + schema + ", which is not supported; set validate-with=\""
                            + LegacyImport.SCHEMA + "\" to read it with that schema");
        }
    }

    /** What programs look for where something exists already. */
    private static Element notCreated(Element object) {
        return Element.of("failed")
                .and(Element.of("failed_update", "id", object.id(), "object_type", object.name())
                        .with("operation", "cib_create")
                        .with("reason", "File exists")
                        .and(object));
    }

    private static Optional<Element> given(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        if (words.given(List.of("xml-file", "xml-text", "xml-pipe")).size() > 1) {
            throw new UsageError("specify only one of -x, -X and -p");
        }
        if (words.has("xml-text")) {
            return Optional.of(session.parse("--xml-text", words.need("xml-text")));
        }
        if (words.has("xml-file")) {
            return Optional.of(session.readXml(words.need("xml-file")));
        }
        return words.has("xml-pipe") ? Optional.of(session.readXml("-")) : Optional.empty();
    }

    /** What is written in an older dialect is imported, and what that changed is said. */
    private static Element modern(Session session, Element given) {
        boolean whole = given.name().equals("cib");
        if (whole && !LegacyImport.isLegacy(given)) {
            return given;
        }
        LegacyImport.Imported imported = whole ? LegacyImport.modernise(given) : PartImport.modernise(given);
        imported.notes().forEach(n -> session.warn(n.toString()));
        return imported.cib();
    }
}
