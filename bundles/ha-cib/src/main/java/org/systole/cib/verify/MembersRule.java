package org.systole.cib.verify;

/** Warns of guest nodes and container bundles, which Systole does not manage. */
final class MembersRule implements Rule {
    private static final String CODE = "left-alone";
    private static final String FIX = "run its resources on voters or workers";

    @Override
    public void check(Document document, Report report) {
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
