package org.systole.cib.verify;

import java.util.List;
import java.util.regex.Pattern;
import org.systole.support.SecretRule;

/** Settings that are allowed and seldom meant: quorum ignored, secrets in clear, a schema nobody else reads. */
final class SafetyRule implements Rule {
    private static final Pattern SCHEMA = Pattern.compile("pacemaker-(3\\.\\d+|4\\.0|next)");

    @Override
    public void check(Document document, Report report) {
        quorum(document, report);
        nodeCount(document, report);
        document.all("nvpair")
                .filter(n -> n.parentName().equals("instance_attributes"))
                .forEach(n -> secret(n, report));
        String schema = document.cib().element().attribute("validate-with", "");
        if (!schema.isEmpty() && !SCHEMA.matcher(schema).matches()) {
            report.warning(
                    "unknown-schema",
                    document.cib(),
                    "<cib> uses the schema " + schema + ", which is unknown to Systole",
                    "set validate-with=\"pacemaker-3.9\" if the file conforms to that schema");
        }
    }

    private static void quorum(Document document, Report report) {
        document.all("nvpair")
                .filter(n -> n.parentName().equals("cluster_property_set"))
                .filter(n -> n.element().attribute("name", "").equals("no-quorum-policy"))
                .filter(n -> n.element().attribute("value", "").equalsIgnoreCase("ignore"))
                .forEach(n -> report.warning(
                        "quorum-ignored",
                        n,
                        "no-quorum-policy=ignore is treated as freeze, because no change can be committed"
                                + " without quorum: running resources keep running, and nothing new starts",
                        "set freeze or stop; for two nodes set two-node=true, or add a witness as the third voter"));
    }

    /** A document without a coordinator may be the initial configuration, to which the option is added. */
    private static void nodeCount(Document document, Report report) {
        int nodes = NodeRule.nodes(document).size();
        Occurrence at = document.sectionOrConfiguration("nodes");
        boolean running = document.cib().element().attribute("dc-uuid").isPresent();
        for (String option : List.of("auto-tie-breaker", "last-man-standing")) {
            if (nodes > 0 && nodes < 4 && document.options().truth(option, false)) {
                report.warning(
                        "no-effect",
                        at,
                        option + "=true has no effect with fewer than four nodes",
                        "remove it; two nodes use two-node=true instead");
            }
        }
        if (nodes > 2 && document.options().twoNode()) {
            report.info("two-node", at, "two-node=true has no effect with " + nodes + " nodes", "remove it");
        } else if (nodes == 2 && !document.options().truth("two-node", !running)) {
            report.info(
                    "two-node",
                    at,
                    "without two-node=true, two nodes lose quorum when either one stops",
                    "add a witness, or run: systole property set two-node=true (a new cluster sets it by default)");
        }
    }

    private static void secret(Occurrence nvpair, Report report) {
        String name = nvpair.element().attribute("name", "");
        String value = nvpair.element().attribute("value", "");
        if (SecretRule.containsSecret(name, value)) {
            report.warning(
                    "plain-text-secret",
                    nvpair,
                    nvpair.text() + " contains " + (Secrets.inClear(name, value) ? "" : "a secret in ") + name
                            + " in plain text, visible to every user who can read the configuration",
                    secretRemedy(nvpair, name) + "; change the secret if this configuration was ever shared");
        }
    }

    /** Only the parameters of a primitive or an alert can refer to the secret store. */
    private static String secretRemedy(Occurrence nvpair, String name) {
        return nvpair.parent()
                .filter(set -> set.name().equals("instance_attributes"))
                .flatMap(Occurrence::parent)
                .filter(owner ->
                        owner.name().equals("primitive") || owner.name().equals("alert"))
                .map(owner -> "to read it from standard input into the secret store, run: systole " + subcommand(owner)
                        + " update " + owner.id() + " " + name + "=-")
                .orElse("restrict who may read the configuration");
    }

    private static String subcommand(Occurrence owner) {
        if (owner.name().equals("alert")) {
            return "alert";
        }
        return owner.element().attribute("class", "").equals("stonith") ? "stonith" : "resource";
    }
}
