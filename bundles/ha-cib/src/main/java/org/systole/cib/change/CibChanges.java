package org.systole.cib.change;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.CibRequest;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.legacy.LegacyImport;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.path.Place;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Secrets;
import org.systole.cib.verify.Verifier;
import org.systole.cib.view.Turns;

/**
 * Evaluates requests against a document. Same document and request in, same outcome out, on every node.
 *
 * <p>Where a payload goes: to the element the target selects; without a target to the object with its name and id,
 * and a new one into the section its name belongs to. A whole {@code <cib>}, a {@code <configuration>} or a section
 * as payload means its contents, and a whole {@code <cib>} given for one section means that section. What comes out
 * must verify: a change that adds an error is refused with the findings. The status section belongs to the cluster: a
 * request that would change it is refused, and the status inside a whole {@code <cib>} given as payload is ignored.
 * Stars in place of a secret, as they are shown to most, mean the secret that is stored. Replacing or erasing all
 * options keeps those that Systole sets for a new cluster, and no replaced or merged section starts or ends a drill or
 * a reboot. A replacement ends a hold by omitting it only if it was made from the current version.
 */
public final class CibChanges {
    /** Attributes of the root that the cluster writes; a payload can only raise the version. */
    static final Set<String> KEPT = Set.of(
            "admin_epoch",
            "epoch",
            "num_updates",
            "have-quorum",
            "dc-uuid",
            "cib-last-written",
            "update-origin",
            "update-client",
            "update-user",
            "execution-date",
            "no-quorum-panic");

    /** The highest {@code admin_epoch} or {@code epoch} that a request may set. */
    private static final long MAX_VERSION_PART = Integer.MAX_VALUE;

    /** The controller evaluates a change, and decides nothing else meanwhile. */
    private static final int MAX_CHILDREN = 20_000;

    private CibChanges() {}

    /** What the request makes of the document. */
    public static Outcome apply(Element cib, CibRequest request) {
        return apply(cib, request, Verifier.witnessesIn(cib));
    }

    /** The same for a document without a status section, which would name the witnesses. */
    public static Outcome apply(Element cib, CibRequest request, List<String> witnesses) {
        Edit edit = edit(cib, request);
        if (edit instanceof Edit.No no) {
            return new Outcome.Refused(no.exitCode(), no.sentence());
        }
        if (edit instanceof Edit.Nothing nothing) {
            return new Outcome.Unchanged(nothing.sentence());
        }
        Edit.Done done = (Edit.Done) edit;
        if (!Secrets.addsStars(cib, done.cib())) {
            return judged(cib, done.cib(), request, done.note(), witnesses);
        }
        Element edited = Secrets.restored(cib, done.cib());
        Optional<String> lost = Secrets.lost(cib, edited);
        return lost.isPresent()
                ? new Outcome.Refused(
                        Outcome.BAD_DATA,
                        "the value " + Secrets.STARS + " of " + lost.get()
                                + " is a placeholder for a hidden secret, but no secret is stored there, or it is"
                                + " unclear which one is meant; specify the actual secret."
                                + " To rename an object, change only its name, and apply with --prune")
                : judged(cib, edited, request, done.note(), witnesses);
    }

    /** The document as the request would leave it, unjudged, which is much quicker; the same one if it does not fit. */
    public static Element draft(Element cib, CibRequest request) {
        return edit(cib, request) instanceof Edit.Done done ? done.cib() : cib;
    }

    private static Edit edit(Element cib, CibRequest request) {
        Edit edit = requested(cib, request);
        return edit instanceof Edit.Done done
                ? AclReferences.withoutEnded(cib, withAclsInForce(cib, done, request))
                : edit;
    }

    /** Deleting the pair itself is the only omission that ends the ACLs. */
    private static Edit.Done withAclsInForce(Element before, Edit.Done edit, CibRequest request) {
        Element current = before.childOrEmpty("configuration");
        Element wanted = edit.cib().childOrEmpty("configuration");
        boolean deletes = switch (request.operation()) {
            case DELETE, DELETE_ALL, PATCH -> true;
            case CREATE, MODIFY, MODIFY_OR_CREATE, REPLACE, ERASE, BUMP, UPGRADE -> false;
        };
        return ProtectiveOptions.omitted(current, wanted).isEmpty()
                        || (deletes && ProtectiveOptions.keepsSets(current, wanted))
                ? edit
                : withRetainedSettings(before, edit.cib(), SettingRetention.Source.PART);
    }

    private static Edit requested(Element cib, CibRequest request) {
        if (needsPayload(request) && request.payload().isEmpty()) {
            return Edit.bad(
                    request.operation() + " requires XML: specify it with --xml-text, --xml-file or --xml-pipe");
        }
        Element payload =
                request.payload().map(p -> Sections.part(p, request.target())).orElse(Element.of("none"));
        Optional<Element> crowded = payload.descendants()
                .filter(element -> element.children().size() > MAX_CHILDREN)
                .findFirst();
        if (crowded.isPresent()) {
            return Edit.bad("<" + crowded.get().name() + "> exceeds the limit of " + MAX_CHILDREN + " elements");
        }
        Placing placing = new Placing(cib, payload);
        boolean keepsHolds = request.operation() == CibRequest.Operation.REPLACE
                && !isCopyOf(cib, request.payload().orElseThrow());
        UnaryOperator<Edit> retaining = edit -> retentionFor(payload, keepsHolds)
                .map(source -> edit.then(next -> withRetainedSettings(cib, next, source)))
                .orElse(edit);
        // A command sets an attribute by merging one <node>, and means exactly that.
        UnaryOperator<Edit> merging = payload.name().equals("node") ? UnaryOperator.identity() : retaining;
        return switch (request.operation()) {
            case CREATE -> placing.create(request.target());
            case MODIFY -> merging.apply(placing.modify(request.target(), false));
            case MODIFY_OR_CREATE -> merging.apply(placing.modify(request.target(), true));
            case REPLACE -> retaining.apply(placing.replace(request.target()));
            case DELETE -> delete(cib, request, true);
            case DELETE_ALL -> delete(cib, request, false);
            case ERASE ->
                erase(cib).then(next -> withRetainedSettings(cib, next, SettingRetention.Source.CIBADMIN_COPY));
            case PATCH -> patch(cib, payload);
            case BUMP -> new Edit.Done(cib);
            case UPGRADE -> upgrade(cib);
        };
    }

    private static Optional<SettingRetention.Source> retentionFor(Element payload, boolean keepsHolds) {
        if (payload.name().matches("cib|configuration|crm_config|nodes|node|constraints")) {
            return Optional.of(keepsHolds ? SettingRetention.Source.CIBADMIN : SettingRetention.Source.CIBADMIN_COPY);
        }
        return Optional.of(SettingRetention.Source.OBJECT)
                .filter(any -> keepsHolds && !payload.name().matches("nvpair|rsc_location"));
    }

    /**
     * Whether the payload was made from the current version, so that its author has seen every hold. Edits of a file
     * raise its epoch, but leave the record of the cluster's last change.
     */
    private static boolean isCopyOf(Element cib, Element payload) {
        CibVersion current = CibVersion.of(cib);
        CibVersion given = CibVersion.of(payload);
        return payload.name().equals("cib")
                && given.adminEpoch() >= current.adminEpoch()
                && given.epoch() >= current.epoch()
                && Stream.of("cib-last-written", "update-client", "update-user")
                        .allMatch(name -> payload.attribute(name).equals(cib.attribute(name)));
    }

    private static Edit.Done withRetainedSettings(Element before, Element after, SettingRetention.Source source) {
        SettingRetention retention =
                new SettingRetention(before.childOrEmpty("configuration"), after.childOrEmpty("configuration"), source);
        return retention
                .summary()
                .map(summary -> new Edit.Done(after.replacing(retention.configuration()), "\n  " + summary))
                .orElse(new Edit.Done(after));
    }

    private static boolean needsPayload(CibRequest request) {
        return switch (request.operation()) {
            case CREATE, MODIFY, MODIFY_OR_CREATE, REPLACE, PATCH -> true;
            case DELETE, DELETE_ALL -> request.target().isEmpty();
            case ERASE, BUMP, UPGRADE -> false;
        };
    }

    static Edit statusRefused() {
        return Edit.bad("the status section is maintained by the cluster and cannot be edited;"
                + " use systole resource cleanup, systole attribute set --until-reboot or systole standby");
    }

    private static Edit delete(Element cib, CibRequest request, boolean firstOnly) {
        if (request.target().isEmpty()) {
            Element payload = request.payload().orElseThrow();
            if (payload.name().equals("status") || payload.name().equals("node_state")) {
                return statusRefused();
            }
            return removed(cib, Finder.matching(cib, payload), firstOnly, Placing.text(payload) + " does not exist");
        }
        // with a scope and a payload, the payload says what, and the scope where
        return Finder.select(cib, request.target(), selected -> {
            if (selected.places().isEmpty() && selected.status()) {
                return statusRefused();
            }
            List<Place> places = request.payload().isEmpty()
                    ? selected.places()
                    : Finder.matching(cib, request.payload().get()).stream()
                            .filter(p -> selected.places().stream().anyMatch(p::within))
                            .toList();
            return removed(cib, places, firstOnly, "'" + request.target() + "' matches nothing in the configuration");
        });
    }

    private static Edit removed(Element cib, List<Place> places, boolean firstOnly, String none) {
        if (places.isEmpty()) {
            return new Edit.Nothing(none + ", so there is nothing to delete");
        }
        Element next = cib;
        List<Place> chosen = firstOnly ? places.subList(0, 1) : places;
        for (int i = chosen.size() - 1; i >= 0; i--) {
            if (chosen.get(i).isRoot()) {
                return Edit.bad("the whole CIB cannot be deleted; erase it instead");
            }
            next = chosen.get(i).remove(next);
        }
        return new Edit.Done(next);
    }

    private static Edit erase(Element cib) {
        Element empty = Element.of("configuration");
        for (String section : Sections.scopes()) {
            empty = Sections.REQUIRED.contains(section) ? empty.and(Element.of(section)) : empty;
        }
        return new Edit.Done(cib.replacing(empty)
                .with("admin_epoch", String.valueOf(CibVersion.of(cib).adminEpoch() + 1)));
    }

    /** Whoever compares two looks at a cluster that lives finds its status changed as well, and does not mean that. */
    private static Edit patch(Element cib, Element patch) {
        List<Element> own =
                patch.children().stream().filter(c -> !isOfStatus(c)).toList();
        boolean otherwise = own.stream()
                .anyMatch(c ->
                        c.name().equals("change") && !c.attribute("path", "").equals("/cib"));
        if (own.size() < patch.children().size() && !otherwise) {
            return statusRefused();
        }
        CibPatch.Application application = CibPatch.applyToObjects(cib, patch.withChildren(own));
        if (application instanceof CibPatch.Application.Refused refused) {
            return new Edit.No(refused.outdated() ? Outcome.OUTDATED : Outcome.BAD_DATA, refused.sentence());
        }
        Element patched = ((CibPatch.Application.Applied) application).document();
        long adminEpoch = adminEpoch(patch, "target");
        boolean raised = adminEpoch
                > Math.max(adminEpoch(patch, "source"), CibVersion.of(cib).adminEpoch());
        return new Edit.Done(raised ? patched.with("admin_epoch", String.valueOf(adminEpoch)) : patched);
    }

    private static long adminEpoch(Element patch, String side) {
        return CibVersion.of(patch.childOrEmpty("version").childOrEmpty(side)).adminEpoch();
    }

    private static boolean isOfStatus(Element change) {
        return change.name().equals("change")
                && ((change.attribute("path", "") + "/").startsWith("/cib/status/")
                        || change.children("status").findAny().isPresent());
    }

    private static Edit upgrade(Element cib) {
        if (!LegacyImport.isLegacy(cib)) {
            return new Edit.Done(cib.with("validate-with", LegacyImport.SCHEMA));
        }
        Element modern = LegacyImport.modernise(cib).cib();
        Element out = cib.replacing(modern.childOrEmpty("configuration"));
        for (String attribute : List.of("validate-with", "crm_feature_set")) {
            out = out.with(attribute, modern.attribute(attribute, ""));
        }
        return new Edit.Done(out);
    }

    private static Outcome judged(
            Element before, Element after, CibRequest request, String note, List<String> witnesses) {
        if (!before.childOrEmpty("status").equals(after.childOrEmpty("status"))
                || after.children("status").count() != before.children("status").count()) {
            Edit.No no = (Edit.No) statusRefused();
            return new Outcome.Refused(no.exitCode(), no.sentence());
        }
        boolean bump = request.operation() == CibRequest.Operation.BUMP;
        if (before.equals(after) && !bump) {
            return new Outcome.Unchanged("the configuration already matches the request" + note);
        }
        if (leavesNoRoom(CibVersion.of(before), CibVersion.of(after))) {
            return new Outcome.Refused(
                    Outcome.BAD_DATA,
                    "version " + CibVersion.of(after) + " leaves no room for later changes; set admin_epoch and epoch"
                            + " to at most " + MAX_VERSION_PART);
        }
        Optional<String> busy = Turns.of(before.childOrEmpty("configuration"))
                .conflictWith(Turns.of(after.childOrEmpty("configuration")));
        if (busy.isPresent()) {
            return new Outcome.Refused(Turns.TAKEN, "drills and reboots take turns, and " + busy.get());
        }
        List<Finding> found = Verifier.exceptForWitnesses(Verifier.addedBy(before, after), witnesses);
        List<Finding> errors = found.stream().filter(Finding::isError).toList();
        if (!errors.isEmpty()) {
            return new Outcome.Refused(
                    Outcome.INVALID, "the configuration would be invalid, so it was not changed:" + lines(errors));
        }
        Element next = versioned(before, after);
        String what = bump ? "epoch incremented" : Difference.sentence(before, next);
        return new Outcome.Changed(
                next,
                what + "; configuration " + CibVersion.of(before) + " -> " + CibVersion.of(next) + note + lines(found));
    }

    private static boolean leavesNoRoom(CibVersion before, CibVersion asked) {
        return asked.adminEpoch() > Math.max(MAX_VERSION_PART, before.adminEpoch() + 1)
                || asked.epoch() > Math.max(MAX_VERSION_PART, before.epoch() + 1);
    }

    /** Each on a line of its own, after a line break. */
    private static String lines(List<Finding> findings) {
        return findings.stream().map(f -> "\n  " + f).collect(Collectors.joining());
    }

    /** The next configuration version, or a higher one that the change itself asked for. */
    private static Element versioned(Element before, Element after) {
        CibVersion next = CibVersion.of(before).nextConfiguration();
        CibVersion asked = CibVersion.of(after);
        CibVersion version = asked.compareTo(next) > 0 ? asked : next;
        return Optional.of(after)
                .map(c -> c.with("admin_epoch", String.valueOf(version.adminEpoch())))
                .map(c -> c.with("epoch", String.valueOf(version.epoch())))
                .map(c -> c.with("num_updates", "0"))
                .orElseThrow();
    }
}
