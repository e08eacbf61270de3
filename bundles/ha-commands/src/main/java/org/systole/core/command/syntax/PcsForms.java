package org.systole.core.command.syntax;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;

/** Command lines of pcs that {@code systole} spells differently. */
public final class PcsForms {
    /** Leading keywords, and those that they stand for. */
    private static final List<Form> SYNONYMS = forms("""
    (resource|stonith|constraint|property|alert) config -> $1 show
    (resource|stonith|constraint|alert) remove -> $1 delete
    (resource|stonith) op (remove|delete) -> $1 remove-op
    resource (op )?defaults (update|config) -> resource $1defaults
    resource group (add|remove|list) -> group $1
    resource group delete -> group remove
    resource clone -> clone create
    (resource|stonith) start -> $1 enable
    (resource|stonith) stop -> $1 disable
    resource failcount show -> resource failcount
    resource failcount reset -> resource cleanup
    stonith fence -> fence reboot
    stonith (confirm|history) -> fence $1
    constraint ticket add -> constraint ticket
    secret get -> secret show
    stonith (cleanup|refresh) -> resource $1
    stonith level (config|show) -> stonith level
    stonith level remove -> stonith level delete
    """);

    /** Leading keywords, and what to use instead. */
    private static final List<Form> EQUIVALENTS = forms("""
    (resource|stonith|cluster) status -> systole status
    status (nodes|resources|cluster|xml) -> systole status
    nodes|node (list|show|status) -> systole status
    (start|stop) -> systole resource $1 NAME, or systemctl $1 systole
    unfence -> systole fence on NODE
    unstandby -> systole online NODE
    resource (describe|agents|providers|standards) -> systole agent list, or systole agent describe TYPE
    stonith describe -> systole fence-device TYPE metadata
    resource promotable -> systole clone create RESOURCE promotable
    resource unclone -> systole clone delete CLONE
    resource ungroup -> systole group delete GROUP, or systole group remove GROUP RESOURCE
    (resource|stonith) op add -> systole $1 update NAME op ACTION OPTION=VALUE
    resource relocate -> systole rebalance
    resource move-with-constraint -> systole resource move RESOURCE NODE lifetime=TIME, or systole constraint location
    resource safe-disable -> systole resource disable NAME --safe
    resource utilization -> systole config export, and systole apply
    resource debug-monitor -> /opt/systole/bin/crm_resource --force-check --resource RESOURCE
    resource debug-(start|stop|promote|demote) -> /opt/systole/bin/crm_resource --force-$1 --resource RESOURCE
    resource relations|constraint ref -> systole constraint list, or systole why RESOURCE --scores
    stonith level (clear|verify) -> systole stonith level delete LEVEL NODE, or systole fencing check
    alert recipient -> systole alert update NAME recipient ADDRESS
    cluster (standby|unstandby) -> systole standby NODE, or systole online NODE
    cluster (start|stop|enable|disable) -> systemctl $1 systole
    cluster setup|host auth -> systole configure
    cluster node -> systole invite, or systole remove NODE
    cluster verify -> systole verify
    config (backup|restore) -> systole $1 FILE
    config checkpoint -> systole config history
    quorum -> systole status
    cluster (cib|cib-push|edit)|acl|tag|constraint rule -> systole config export, and systole apply
    """);

    private record Form(Pattern keywords, String replacement) {}

    private PcsForms() {}

    private static List<Form> forms(String table) {
        return table.lines()
                .map(line -> line.split(" -> ", 2))
                .map(parts -> new Form(Pattern.compile(parts[0]), parts[1]))
                .toList();
    }

    public static Parsed translate(Parsed given) throws UsageError {
        List<String> operands = given.operands();
        for (int length = Math.min(4, operands.size()); length > 0; length--) {
            String keywords = String.join(" ", operands.subList(0, length));
            Optional<String> equivalent = find(EQUIVALENTS, keywords);
            if (equivalent.isPresent()) {
                throw new UsageError("instead of '" + keywords + "', use: " + equivalent.get());
            }
            Optional<String> synonym = find(SYNONYMS, keywords);
            if (synonym.isPresent()) {
                return new Parsed(
                        given.options(),
                        Stream.concat(
                                        Stream.of(synonym.get().split(" ")),
                                        operands.stream().skip(length))
                                .toList());
            }
        }
        return given;
    }

    private static Optional<String> find(List<Form> forms, String keywords) {
        for (Form form : forms) {
            Matcher matcher = form.keywords().matcher(keywords);
            if (matcher.matches()) {
                StringBuilder result = new StringBuilder();
                matcher.appendReplacement(result, form.replacement());
                return Optional.of(result.toString());
            }
        }
        return Optional.empty();
    }
}
