package org.systole.cib.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.path.Place;
import org.systole.cib.path.Selector;
import org.systole.cib.path.Selector.Selection;
import org.systole.cib.verify.Secrets;
import org.systole.cib.view.ClusterOptions;
import org.systole.cib.view.WorkerDeclarations;

/**
 * What the {@code <acls>} let a user do with each element (Pacemaker Explained, Access Control Lists): the permission
 * of the element itself counts, else that of the nearest one around it; of several, the one that denies, then the one
 * that lets write. Who has no permissions may read nothing.
 */
public final class Access {
    /** How permissions are shown in the document. */
    public enum Form {
        TEXT,
        COLOR
    }

    private static final String PLAIN = "\033[0m";

    private final Element cib;
    private final String user;
    private final List<Element> granted;
    private final Map<Place, Permission> permissions = new TreeMap<>();

    /** Why everything is denied to the user: what should have been denied is unknown. */
    private final Optional<String> lockout;

    private Access(Element cib, String user, List<Element> granted, Optional<String> inherited) {
        this.cib = cib;
        this.user = user;
        this.granted = granted;
        Function<String, Selection> select = Selector.over(cib);
        Optional<String> unknown = inherited;
        for (Element permission : granted) {
            Permission kind = Permission.of(permission);
            if (selection(permission, select) instanceof Selection.Found found) {
                found.places().forEach(place -> permissions.merge(place, kind, Permission::strongest));
            } else if (kind == Permission.DENY) {
                unknown = Optional.of("ACL permission " + permission.id() + " cannot be evaluated");
            }
        }
        this.lockout = unknown;
        if (lockout.isPresent()) {
            permissions.clear();
        }
    }

    /** Whether the configuration wants its ACLs to be in force. */
    public static boolean inForce(Element cib) {
        return ClusterOptions.aclEnabled(cib.childOrEmpty("configuration"));
    }

    /** The permissions of a user who is in no group; empty where ACLs are not in force. */
    public static Optional<Access> of(Element cib, String user) {
        return of(cib, user, Set.of());
    }

    /** The permissions of a user who is in these groups; empty where ACLs are not in force. */
    public static Optional<Access> of(Element cib, String user, Set<String> groups) {
        if (!inForce(cib)) {
            return Optional.empty();
        }
        Element acls = cib.childOrEmpty("configuration").childOrEmpty("acls");
        Set<String> roles = new TreeSet<>();
        for (Element holder : acls.children()) {
            boolean meant = holder.name().equals("acl_target") && names(holder, Set.of(user)::contains)
                    || holder.name().equals("acl_group") && names(holder, groups::contains);
            if (meant) {
                holder.children("role").forEach(role -> roles.add(role.id()));
            }
        }
        List<Element> granted = acls.children("acl_role")
                .filter(role -> roles.contains(role.id()))
                .flatMap(role -> role.children("acl_permission"))
                .toList();
        acls.children("acl_role").forEach(role -> roles.remove(role.id()));
        Optional<String> missing = roles.stream().findFirst().map(role -> "ACL role " + role + " does not exist");
        return Optional.of(new Access(cib, user, granted, missing));
    }

    /** What these permissions let a user do, whatever the configuration says. */
    public static Access granting(Element cib, String user, List<Element> permissions) {
        return new Access(cib, user, permissions, Optional.empty());
    }

    /** A name of its own tells whom it means where the id cannot, as ids are unique. */
    private static boolean names(Element holder, Predicate<String> who) {
        return who.test(holder.attribute("name", holder.id()));
    }

    /** What the same permissions let the user do with another document. */
    Access over(Element other) {
        return new Access(other, user, granted, lockout);
    }

    /** The defect in the ACLs for which everything is denied to the user, if there is one. */
    public Optional<String> lockout() {
        return lockout;
    }

    private Selection selection(Element permission, Function<String, Selection> select) {
        Optional<String> xpath = permission.attribute("xpath");
        if (xpath.isPresent()) {
            return Selector.defect(xpath.get())
                    .<Selection>map(Selection.Unusable::new)
                    .orElseGet(() -> select.apply(xpath.get()));
        }
        if (permission.attribute("reference").isEmpty()
                && permission.attribute("object-type").isEmpty()) {
            return new Selection.Unusable("the permission names no elements");
        }
        return new Selection.Found(Place.all(cib).stream()
                .filter(p -> matches(p.in(cib), permission))
                .toList());
    }

    private boolean matches(Element element, Element permission) {
        return permission.attribute("object-type").map(element.name()::equals).orElse(true)
                && permission
                        .attribute("reference")
                        .map(id -> isReferenced(element, id, permission))
                        .orElse(true)
                && permission
                        .attribute("attribute")
                        .map(a -> element.attribute(a).isPresent())
                        .orElse(true);
    }

    private boolean isReferenced(Element element, String id, Element permission) {
        return element.id().equals(id) && (Permission.of(permission) == Permission.DENY || !isNamesake(element));
    }

    /** A resource may have the name of a worker or an account. Write access to an account grants any role. */
    private boolean isNamesake(Element element) {
        Element configuration = cib.childOrEmpty("configuration");
        return switch (element.name()) {
            case "acl_target" -> true;
            case "node" ->
                configuration
                                .childOrEmpty("resources")
                                .anyMatch(part -> part.id().equals(element.id()))
                        && !WorkerDeclarations.connections(configuration).contains(element.id());
            default -> false;
        };
    }

    Permission at(Place place, Permission around) {
        return permissions.getOrDefault(place, around);
    }

    Spot root() {
        return new Spot(this, cib, Place.ROOT, at(Place.ROOT, Permission.DENY));
    }

    /** Whether nothing is hidden from the user, now or in any other document. */
    public boolean readsAll() {
        return root().readable() && granted.stream().noneMatch(p -> Permission.of(p) == Permission.DENY);
    }

    /** Whether there is anything the user may write. */
    public boolean writesAnything() {
        return permissions.containsValue(Permission.WRITE);
    }

    /** Whether the user may write this element of the document with all that is in it. */
    public boolean writes(Element element) {
        return find(root(), element).filter(s -> s.throughout(Spot::writable)).isPresent();
    }

    /** Whether the user may read this element of the document. */
    public boolean reads(Element element) {
        return find(root(), element).filter(Spot::readable).isPresent();
    }

    private static Optional<Spot> find(Spot in, Element element) {
        return in.element() == element
                ? Optional.of(in)
                : in.children().stream().flatMap(c -> find(c, element).stream()).findFirst();
    }

    /**
     * What the user may read: of what is denied only what leads to the rest, and secrets only where they may be
     * written; empty for nothing.
     */
    public Optional<Element> readable() {
        return readable(root());
    }

    private static Optional<Element> readable(Spot spot) {
        List<Element> children = new ArrayList<>();
        spot.children().forEach(child -> readable(child).ifPresent(children::add));
        Element element = spot.element();
        if (spot.readable()) {
            Element shown = spot.writable() ? element : Secrets.covered(element);
            return Optional.of(shown.withChildren(children));
        }
        Element bare =
                element.id().isEmpty() ? Element.of(element.name()) : Element.of(element.name(), "id", element.id());
        return children.isEmpty() ? Optional.empty() : Optional.of(bare.withChildren(children));
    }

    /** The whole document, with what the user may do. */
    public String shown(Form form) {
        StringBuilder out = new StringBuilder("<!-- ACLs as evaluated for user " + user + " -->\n");
        show(root(), null, form, out);
        return out.toString();
    }

    private static void show(Spot spot, Permission around, Form form, StringBuilder out) {
        String indent = "  ".repeat(spot.place().indices().size());
        Permission own = spot.permission();
        boolean colored = form == Form.COLOR;
        if (!colored && own != around) {
            out.append(around == null ? "" : indent + "\n").append(indent + "vvv---[ " + own.label + " ]---vvv\n");
        }
        String color = colored ? own.color : "";
        String plain = colored ? PLAIN : "";
        Element element = spot.element();
        String tag = Xml.compact(element.withChildren(List.of()));
        if (element.children().isEmpty()) {
            out.append(indent + color + tag + plain + "\n");
            return;
        }
        out.append(indent + color + tag.replaceFirst("/>$", ">") + "\n");
        spot.children().forEach(child -> show(child, own, form, out));
        out.append(indent + color + "</" + element.name() + ">" + plain + "\n");
    }
}
