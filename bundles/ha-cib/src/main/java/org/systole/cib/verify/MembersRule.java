package org.systole.cib.verify;

/** What a cluster that runs resources on its members only leaves alone: remote nodes, guests and bundles. */
final class MembersRule implements Rule {
    private static final String CODE = "left-alone";
    private static final String FIX = "run its resources on cluster members";

    @Override
    public void check(Document document, Report report) {
        document.all("primitive")
                .filter(p -> connects(document, p))
                .forEach(p -> report.warning(
                        CODE, p, p.text() + " connects to a remote node; Systole does not manage remote nodes", FIX));
        document.all("bundle")
                .forEach(b -> report.warning(
                        CODE, b, b.text() + " is a bundle; Systole does not manage bundle resources", FIX));
        document.all("nvpair")
                .filter(MembersRule::guest)
                .forEach(n -> report.warning(
                        CODE,
                        n.around("primitive").orElse(n),
                        "the guest node " + n.element().attribute("value", "") + " in "
                                + n.around("primitive").orElse(n).text()
                                + " is not managed; Systole runs only the resource that contains it",
                        FIX));
    }

    /** Whether the primitive is the connection to a remote node. */
    static boolean connects(Document document, Occurrence primitive) {
        return document.agent(primitive).equals("ocf:pacemaker:remote");
    }

    /** Whether the pair makes a guest node of what a resource contains. */
    static boolean guest(Occurrence nvpair) {
        return nvpair.parentName().equals("meta_attributes")
                && nvpair.element().attribute("name", "").equals("remote-node");
    }
}
