package org.systole.core.request;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.InstanceIds;

/**
 * The authorization rule of each request type, as listed in {@code docs/how-to/access.md}. {@link Rights} applies the
 * rules.
 * A caller who is not an administrator is denied unless the rule grants the request.
 */
final class AccessRules implements Verb.Visitor<AccessRules.Rule> {
    /** The transient node attributes that operators may set. */
    private static final Set<String> OPERATOR_ATTRIBUTES = Set.of("standby", "maintenance");

    private final Element cib;

    AccessRules(Element cib) {
        this.cib = cib;
    }

    /**
     * Who may make a request, in addition to administrators.
     *
     * @param aclElements with ACLs, the caller needs write access to all of these; if empty, no ACL grants the request
     * @param members whether members of {@code haclient} may make it without ACLs
     * @param operators whether users with the operator role may make it without ACLs
     */
    record Rule(List<Element> aclElements, boolean members, boolean operators) {
        static final Rule ADMINISTRATORS_ONLY = new Rule(List.of(), false, false);

        static Rule aclWrite(Element... elements) {
            return new Rule(List.of(elements), false, false);
        }

        Rule orMembers() {
            return new Rule(aclElements, true, operators);
        }

        Rule orOperators() {
            return new Rule(aclElements, members, true);
        }
    }

    /** For ACL roles and operators, {@link Rights} checks each changed element instead. */
    @Override
    public Rule changeConfiguration(Verb.ChangeConfiguration request) {
        return Rule.ADMINISTRATORS_ONLY.orMembers();
    }

    @Override
    public Rule setTransientAttribute(Verb.SetTransientAttribute request) {
        Rule rule = Rule.aclWrite(node(request.node())).orMembers();
        return OPERATOR_ATTRIBUTES.contains(request.name()) ? rule.orOperators() : rule;
    }

    @Override
    public Rule takeAttribute(Verb.TakeAttribute request) {
        return Rule.aclWrite(node(request.node())).orMembers();
    }

    @Override
    public Rule cleanUp(Verb.CleanUp request) {
        return Rule.aclWrite(resource(request.resource())).orMembers().orOperators();
    }

    @Override
    public Rule fail(Verb.Fail request) {
        return Rule.aclWrite(resource(request.resource())).orMembers().orOperators();
    }

    /** {@link Rights} also grants it to an ACL role that may disable the resource. */
    @Override
    public Rule restart(Verb.Restart request) {
        return Rule.aclWrite(resource(request.resource())).orMembers().orOperators();
    }

    /** A caller who fences a node is responsible for its data, so membership in {@code haclient} is not enough. */
    @Override
    public Rule fence(Verb.Fence request) {
        return Rule.aclWrite(node(request.node()), fencing()).orOperators();
    }

    @Override
    public Rule confirmDown(Verb.ConfirmDown request) {
        return Rule.aclWrite(node(request.node()), fencing()).orOperators();
    }

    @Override
    public Rule releaseBrake(Verb.ReleaseBrake request) {
        return Rule.aclWrite(nodes(), fencing()).orOperators();
    }

    @Override
    public Rule forgetFencings(Verb.ForgetFencings request) {
        return Rule.aclWrite(request.node().map(this::node).orElseGet(this::nodes), fencing());
    }

    @Override
    public Rule proveDevices(Verb.ProveDevices request) {
        return Rule.aclWrite(fencing()).orMembers().orOperators();
    }

    @Override
    public Rule checkTargets(Verb.CheckTargets request) {
        return Rule.aclWrite(first(configuration(), e -> e.name().equals("resources")))
                .orMembers()
                .orOperators();
    }

    @Override
    public Rule changeTicket(Verb.ChangeTicket request) {
        return Rule.aclWrite(ticket(request.change().ticket())).orMembers();
    }

    @Override
    public Rule keepSecret(Verb.KeepSecret request) {
        return Rule.aclWrite(resource(request.resource())).orMembers();
    }

    @Override
    public Rule updateLogin(Verb.UpdateLogin request) {
        return Rule.ADMINISTRATORS_ONLY;
    }

    @Override
    public Rule keepUser(Verb.KeepUser request) {
        return Rule.aclWrite(cib);
    }

    /** Every node writes the file as root, so no ACL role grants this. */
    @Override
    public Rule storeFile(Verb.StoreFile request) {
        return Rule.ADMINISTRATORS_ONLY;
    }

    /** A plug-in runs as root on every node, so no ACL role grants this. */
    @Override
    public Rule changePlugin(Verb.ChangePlugin request) {
        return Rule.ADMINISTRATORS_ONLY;
    }

    @Override
    public Rule drain(Verb.Drain request) {
        return Rule.aclWrite(node(request.node())).orMembers().orOperators();
    }

    @Override
    public Rule addNode(Verb.AddNode request) {
        return Rule.aclWrite(nodes(), fencing());
    }

    @Override
    public Rule removeNode(Verb.RemoveNode request) {
        return Rule.aclWrite(nodes(), fencing());
    }

    @Override
    public Rule changeNodes(Verb.ChangeNodes request) {
        return Rule.aclWrite(nodes(), fencing());
    }

    /** Wrapping a request never grants more than the request itself. */
    @Override
    public Rule onBehalf(Verb.OnBehalf request) {
        return request.verb().accept(this).members() ? Rule.ADMINISTRATORS_ONLY.orMembers() : Rule.ADMINISTRATORS_ONLY;
    }

    private Element configuration() {
        return cib.childOrEmpty("configuration");
    }

    /** The first that matches, else what it would be in. */
    private static Element first(Element around, Predicate<Element> which) {
        return around.descendants().filter(which).findFirst().orElse(around);
    }

    private Element nodes() {
        return first(configuration(), e -> e.name().equals("nodes"));
    }

    private Element node(NodeId node) {
        return first(nodes(), e -> e.attribute("uname", "").equals(node.value()));
    }

    /** The element that ACLs for this resource apply to. */
    Element resource(ResourceId resource) {
        String id = InstanceIds.withoutNumber(resource.value());
        return first(
                first(configuration(), e -> e.name().equals("resources")),
                e -> e.id().equals(id) && e.name().matches("primitive|group|clone|master|bundle"));
    }

    private Element fencing() {
        return first(configuration(), e -> e.name().equals("fencing-topology"));
    }

    private Element ticket(String ticket) {
        Element status = cib.childOrEmpty("status");
        return first(
                first(status, e -> e.name().equals("tickets")),
                e -> e.name().equals("ticket_state") && e.id().equals(ticket));
    }
}
