package org.systole.core.request;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.access.Access;
import org.systole.cib.access.Digests;
import org.systole.cib.access.WriteJudge;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.Outcome;
import org.systole.cib.verify.Secrets;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.secret.SecretReferences;

/**
 * What a caller may read and do, by the cluster's document. Administrators may do everything. Where ACLs are not in
 * force, members of {@code haclient} may do everything but fence, and see no secrets, and users of the cluster what
 * {@link Duties} say; where they are, what their roles permit. {@link AccessRules} has the rule of each verb.
 */
public final class Rights {
    /** Exit code of the field: insufficient privileges. */
    public static final int FORBIDDEN = 4;

    private final Caller caller;
    private final Element cib;
    private final AccessRules rules;
    private final Optional<Duties> duties;
    private final Optional<Access> access;

    private Rights(Caller caller, Element cib) {
        this.caller = caller;
        this.cib = cib;
        this.rules = new AccessRules(cib);
        Optional<Access> acls =
                caller.administrator() ? Optional.empty() : Access.of(cib, caller.name(), caller.groups());
        this.duties = caller.administrator() || acls.isPresent() ? Optional.empty() : Duties.of(caller);
        this.access = acls.or(() -> duties.map(d -> d.over(cib, caller.name())));
    }

    /** @param cib the whole document, with the ACLs that count */
    public static Rights of(Caller caller, Element cib) {
        return new Rights(caller, cib);
    }

    /** Whether nothing but secrets is hidden from the caller, in this document and in any before it. */
    public boolean readsAll() {
        return caller.administrator() || access.map(Access::readsAll).orElseGet(this::member);
    }

    private boolean member() {
        return caller.groups().contains(Caller.MEMBERS);
    }

    /**
     * The document as the caller may see it.
     *
     * @throws NotAllowed if that is nothing at all
     */
    public Element readable() {
        if (caller.administrator()) {
            return cib;
        }
        Optional<Element> seen = access.isPresent()
                ? access.get().readable()
                : member() ? Optional.of(Secrets.masked(cib)) : Optional.empty();
        return seen.map(shown -> Digests.fitting(cib, shown))
                .orElseThrow(() ->
                        new NotAllowed("permission denied: " + caller.name() + " has no read access to this cluster: "
                                + (access.isPresent()
                                        ? withoutRead(access.get())
                                        : "this requires root, hacluster or membership in " + Caller.MEMBERS)
                                + "."));
    }

    private static String withoutRead(Access access) {
        return access.lockout()
                .map(defect -> defect + "; ask an administrator to correct it (see systole verify)")
                .orElse("no ACL role grants it; ask an administrator to assign one");
    }

    /** Why the cluster must not do this for the caller; empty if it may. */
    public Optional<Answer.Refused> refusal(Verb verb) {
        if (caller.administrator()) {
            return Optional.empty();
        }
        if (duties.filter(Duties.VIEWER::equals).isPresent()) {
            return forbidden(Duties.VIEWER.refusal(caller.name()));
        }
        if (verb instanceof Verb.ChangeConfiguration change && access.isPresent()) {
            return configuration(change.request(), access.get()).or(() -> secrets(change.secrets(), access.get()));
        }
        AccessRules.Rule rule = verb.accept(rules);
        if (duties.isPresent()) {
            return duties.get().include(rule)
                    ? Optional.empty()
                    : forbidden(duties.get().refusal(caller.name()));
        }
        if (verb instanceof Verb.Restart restart
                && access.filter(by -> writesTargetRole(by, restart.resource())).isPresent()) {
            return Optional.empty();
        }
        return access.isPresent() ? byRoles(rule, access.get()) : asMember(rule);
    }

    /** Whether the caller could disable the resource and enable it again, which has the effect of a restart. */
    private boolean writesTargetRole(Access by, ResourceId id) {
        Element resource = rules.resource(id);
        Element set =
                resource.child("meta_attributes").orElse(Element.of("meta_attributes", "id", id + "-meta_attributes"));
        Element changed = resource.children("meta_attributes")
                .flatMap(own -> own.children("nvpair"))
                .filter(pair -> pair.attribute("name", "").equals("target-role"))
                .findFirst()
                .map(pair -> replaced(
                        resource,
                        pair,
                        pair.with("value", pair.attribute("value", "").equals("Stopped") ? "Started" : "Stopped")))
                .orElseGet(() -> {
                    Element with = set.and(Element.of(
                            "nvpair", "id", set.id() + "-target-role", "name", "target-role", "value", "Stopped"));
                    return resource.children().contains(set) ? replaced(resource, set, with) : resource.and(with);
                });
        return resource.id().equals(id.value())
                && trespass(by, replaced(cib, resource, changed)).isEmpty();
    }

    private static Element replaced(Element around, Element old, Element next) {
        return around.equals(old) ? next : around.mapChildren(child -> replaced(child, old, next));
    }

    private static Optional<Answer.Refused> forbidden(String sentence) {
        return Optional.of(new Answer.Refused(FORBIDDEN, sentence));
    }

    private Optional<Answer.Refused> asMember(AccessRules.Rule rule) {
        return member() && !rule.members()
                ? forbidden("permission denied: " + caller.name()
                        + " may not fence nodes or manage nodes and users; this requires root,"
                        + " hacluster or, with enable-acl, an ACL role that allows it.")
                : outsider();
    }

    private Optional<Answer.Refused> outsider() {
        return member()
                ? Optional.empty()
                : forbidden("permission denied: " + caller.name()
                        + " may not make changes; this requires root, hacluster or membership in " + Caller.MEMBERS
                        + ".");
    }

    /** Whether secrets of the resource may be told: to administrators, and to whoever has a role to write it. */
    public boolean tells(ResourceId resource) {
        return caller.administrator()
                || access.filter(by -> by.writes(rules.resource(resource))).isPresent();
    }

    /** Each verb needs the right to write what it speaks of. */
    private Optional<Answer.Refused> byRoles(AccessRules.Rule rule, Access by) {
        if (rule.aclElements().isEmpty()) {
            return forbidden("permission denied: no access rule allows " + caller.name() + " to make this request");
        }
        return rule.aclElements().stream()
                .flatMap(element -> need(by, element).stream())
                .findFirst();
    }

    private Optional<Answer.Refused> need(Access by, Element element) {
        boolean named = !element.id().isEmpty() && by.reads(element);
        return by.writes(element)
                ? Optional.empty()
                : forbidden("permission denied: " + caller.name() + " has no ACL role with write access to all of <"
                        + element.name() + (named ? " id=\"" + element.id() + "\"" : "") + ">.");
    }

    private Optional<Answer.Refused> configuration(CibRequest request, Access by) {
        Optional<Answer.Refused> guess = guess(request, by);
        if (guess.isPresent()) {
            return guess;
        }
        Outcome outcome = CibChanges.apply(cib, request);
        if (outcome instanceof Outcome.Refused refused) {
            return Optional.of(new Answer.Refused(refused.exitCode(), told(request, refused.sentence())));
        }
        boolean whole = request.operation() == Operation.BUMP || request.operation() == Operation.UPGRADE;
        boolean nothing = duties.isEmpty() && !by.writesAnything(); // what a duty lets write may yet have to come
        if (nothing || whole && !by.writes(cib)) {
            return forbidden("permission denied: no role allows " + caller.name() + " to write "
                    + (whole ? "the whole CIB. Nothing was changed." : "anything. Nothing was changed."));
        }
        return outcome instanceof Outcome.Changed changed ? trespass(by, changed.cib()) : Optional.empty();
    }

    private Optional<Answer.Refused> trespass(Access by, Element after) {
        return WriteJudge.trespass(by, after)
                .flatMap(place -> forbidden("permission denied: no role allows " + caller.name()
                        + " to make this change at " + place + ". Nothing was changed."));
    }

    /**
     * Judges a request that states a secret on the masked document. On the real one, a right guess would change
     * nothing, and so get another answer than a wrong one.
     */
    private Optional<Answer.Refused> guess(CibRequest request, Access by) {
        Element masked = Secrets.masked(cib);
        if (masked.equals(cib)) {
            return Optional.empty();
        }
        Optional<Element> selected = request.payload()
                .filter(any -> request.operation() == Operation.DELETE || request.operation() == Operation.DELETE_ALL)
                .flatMap(payload -> cib.descendants()
                        .filter(element -> isSelectedBySecret(element, payload) && !by.writes(element))
                        .findFirst());
        if (selected.isPresent()) {
            return need(by, selected.get());
        }
        // A patch can expect the digest of a guess.
        if (request.operation() == Operation.PATCH
                && by.readsAll()
                && CibChanges.apply(readable(), request) instanceof Outcome.Refused refused
                && refused.exitCode() == Outcome.OUTDATED) {
            return Optional.of(new Answer.Refused(refused.exitCode(), refused.sentence()));
        }
        Element draft = CibChanges.draft(masked, request).childOrEmpty("configuration");
        return draft.equals(Secrets.masked(draft))
                ? Optional.empty()
                : of(caller, masked).access.flatMap(same -> trespass(same, masked.replacing(draft)));
    }

    /** Whether it depends on a secret of the element that the payload of a deletion selects it. */
    private static boolean isSelectedBySecret(Element element, Element payload) {
        Element covered = Secrets.covered(element);
        Predicate<String> isSecret = name -> !covered.attribute(name).equals(element.attribute(name));
        return element.name().equals(payload.name())
                && payload.attributes().keySet().stream().anyMatch(isSecret)
                && payload.attributes().keySet().stream()
                        .allMatch(name ->
                                isSecret.test(name) || payload.attribute(name).equals(element.attribute(name)));
    }

    /** A new value for an existing reference is not part of the patch, and needs the right to write the reference. */
    private Optional<Answer.Refused> secrets(KeptSecrets given, Access by) {
        return given.keys().stream()
                .flatMap(key -> Stream.ofNullable(SecretReferences.owners(cib.childOrEmpty("configuration"))
                                .get(key.owner()))
                        .flatMap(owner -> SecretReferences.in(owner, key.name())))
                .flatMap(pair -> need(by, pair).stream())
                .findFirst();
    }

    /** Why a change is refused, if the caller could have known it. */
    private String told(CibRequest request, String sentence) {
        boolean known = readsAll()
                || CibChanges.apply(readable(), request) instanceof Outcome.Refused refused
                        && refused.sentence().equals(sentence);
        return known
                ? sentence
                : "Nothing was changed. The reason involves configuration that " + caller.name() + " may not read.";
    }
}
