package org.systole.core.request;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.access.Access;
import org.systole.core.model.Role;

/**
 * What viewers and operators may do where no ACLs are in force. An operator runs what is configured: of the
 * configuration he changes only what the commands for that write.
 */
enum Duties {
    VIEWER(Role.VIEWER),
    OPERATOR(
            Role.OPERATOR,
            "//meta_attributes/nvpair[@name='target-role' or @name='is-managed' or @name='maintenance']",
            "/cib/configuration/nodes//nvpair[@name='standby' or @name='maintenance' or @name='systole-reboot']",
            "/cib/configuration/crm_config//nvpair[@name='maintenance-mode' or @name='acknowledged-problems']",
            "/cib/configuration/constraints/rsc_location[starts-with(@id, 'cli-')]");

    private final Role role;
    private final List<Element> permissions;

    Duties(Role role, String... writable) {
        this.role = role;
        this.permissions = Stream.concat(
                        Stream.of(permission("read", "/cib")),
                        Stream.of(writable).map(x -> permission("write", x)))
                .toList();
    }

    private static Element permission(String kind, String xpath) {
        return Element.of("acl_permission", "kind", kind, "xpath", xpath);
    }

    /** Those of the caller; none for members of a node's own group, who have more. */
    static Optional<Duties> of(Caller caller) {
        return Stream.of(values())
                .filter(d -> !caller.groups().contains(Caller.MEMBERS))
                .filter(d -> caller.groups().contains(d.role.group()))
                .reduce((less, more) -> more);
    }

    Access over(Element cib, String user) {
        return Access.granting(cib, user, permissions);
    }

    /** Whether this is part of it; changes of the configuration are judged by what differs. */
    boolean include(AccessRules.Rule rule) {
        return this == OPERATOR && rule.operators();
    }

    /** In a sentence. */
    String refusal(String user) {
        return "permission denied: " + user + " has the "
                + (this == VIEWER
                        ? "viewer role, which is read-only."
                        : "operator role; this requires the administrator role.");
    }
}
