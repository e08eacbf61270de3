package org.systole.pvfs2.command.file;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Finding.Severity;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.resource.TargetRole;
import org.systole.support.CommandLines;

/**
 * A configured PVFS2 server, as the subject of findings.
 *
 * @param top its group, or else itself
 */
record Pvfs2Resource(Primitive primitive, Resource top) {
    String id() {
        return primitive.id().value();
    }

    String value(String parameter) {
        return primitive.parameters().getOrDefault(parameter, "");
    }

    String file() {
        return value("fsconfig");
    }

    /** The members of its group whose type has this prefix. */
    Stream<Primitive> members(String type) {
        return top.primitives().filter(member -> member.type().startsWith(type));
    }

    Finding finding(Severity severity, String code, String message, String fix) {
        return new Finding(severity, code, primitive.element().location(), id(), message, fix);
    }

    /** The agent is certain to refuse. For a disabled server that is no error, so it does not block other changes. */
    Finding refusal(String code, String reason, String fix) {
        Severity severity = primitive.targetRole() == TargetRole.STOPPED ? Severity.WARNING : Severity.ERROR;
        return finding(severity, code, id() + " cannot start: " + reason, fix);
    }

    Finding missingFile(Severity severity, String parameter) {
        return finding(
                severity,
                "pvfs2-file-missing",
                value(parameter) + " cannot be read on this machine, so its PVFS2 servers cannot start here, and were"
                        + " not checked",
                "put the file on every node, or correct " + parameter);
    }

    /** The remedy that changes parameters of a resource. */
    static String update(String id, String... assignments) {
        return "run: " + command(id, assignments);
    }

    static String command(String id, String... assignments) {
        List<String> words = new ArrayList<>(List.of("systole", "resource", "update", id));
        words.addAll(List.of(assignments));
        return CommandLines.join(words);
    }
}
