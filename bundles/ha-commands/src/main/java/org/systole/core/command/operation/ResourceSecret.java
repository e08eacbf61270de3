package org.systole.core.command.operation;

import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.verify.Secrets;
import org.systole.cib.verify.Values;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.request.Verb;
import org.systole.core.state.KeptSecrets;

/** A parameter of a resource whose value is stored outside the configuration, which only refers to it. */
public record ResourceSecret(Session session, Element resource, String name) {
    private static final String KIND = "instance_attributes";

    public static ResourceSecret of(Session session, String resource, String name) throws Refusal {
        return new ResourceSecret(session, new ResourceTree(session.cib()).resource(resource), name);
    }

    /** The same, also for a secret that has outlived its resource or alert. */
    public static ResourceSecret ofAny(Session session, String owner, String name) throws Refusal {
        return isLeftOver(session, owner, name)
                ? new ResourceSecret(session, Element.of("primitive", "id", owner), name)
                : of(session, owner, name);
    }

    private static boolean isLeftOver(Session session, String owner, String name) {
        return Values.isId(owner)
                && session.cib().childOrEmpty("configuration").descendants().noneMatch(e -> e.id().equals(owner))
                && (session.cluster().secret(new ResourceId(owner), name).isPresent()
                        || session.snapshot().secrets().isRetained(new KeptSecrets.Key(new ResourceId(owner), name)));
    }

    private ResourceId id() {
        return new ResourceId(resource.id());
    }

    private PairSelection selection() {
        return PairSelection.ofResource(session, resource, KIND, name, PairFilter.NONE)
                .within(resource.children(KIND).toList());
    }

    private Optional<String> configured() throws Refusal {
        return selection().value();
    }

    private Refusal none(String what) {
        return new Refusal(ExitCode.NO_SUCH_OBJECT, what + " " + name + " of " + resource.id() + ".");
    }

    private String value() throws Refusal {
        return session.cluster().secret(id(), name).orElseThrow(() -> none("There is no secret"));
    }

    public ExitCode print() throws Refusal {
        session.println(value());
        return ExitCode.OK;
    }

    private void keep(Optional<String> value) throws Refusal {
        session.submit(new Verb.KeepSecret(id(), name, value, session.origin()));
    }

    private void configure(String value) throws Refusal {
        String id = selection().pair().map(Element::id).orElse(resource.id() + "-" + KIND + "-" + name);
        PairFilter filter = new PairFilter(selection().filter().set(), Optional.of(id), Optional.empty());
        session.change(
                Operation.MODIFY_OR_CREATE,
                PairSelection.ofResource(session, resource, KIND, name, filter).payload(value));
    }

    /** The value comes with a change of the configuration where it can, so that the agents validate it. */
    public ExitCode set(String value, boolean bare) throws Refusal {
        if (value.isEmpty() || value.equals(Secrets.STARS) || value.equals(KeptSecrets.REFERENCE)) {
            throw new Refusal(ExitCode.DATA, "A secret cannot be empty, *** or lrm://.");
        }
        if (Secrets.isMasked(name, value)) {
            throw new Refusal(
                    ExitCode.DATA,
                    "The value has *** in place of a secret. Give the complete value, or move the configured one"
                            + " with: systole secret stash " + resource.id() + " " + name);
        }
        if (!bare
                && resource.name().equals("primitive")
                && session.secrets().add(session.cluster(), resource.id(), name, value, false)) {
            configure(KeptSecrets.REFERENCE);

            return ExitCode.OK;
        }
        // First the nodes know it, then they need it.
        keep(Optional.of(value));
        if (session.isDryRun()) {
            // The value was not stored, and the check of the reference would report that.
            session.secrets().add(session.cluster(), resource.id(), name, value, false);
        }
        if (!bare && !configured().filter(KeptSecrets.REFERENCE::equals).isPresent()) {
            try {
                configure(KeptSecrets.REFERENCE);
            } catch (Refusal e) {
                keep(Optional.empty()); // nobody referred to one that was there before
                throw e;
            }
        }
        return ExitCode.OK;
    }

    public ExitCode check(boolean bare) throws Refusal {
        value();
        if (!bare && !configured().filter(KeptSecrets.REFERENCE::equals).isPresent()) {
            throw none("There is a secret, but the configuration does not refer to it:");
        }
        return ExitCode.OK;
    }

    public ExitCode stash() throws Refusal {
        String value = configured().orElseThrow(() -> none("The configuration has no parameter"));
        if (Secrets.isMasked(name, value)) {
            throw new Refusal(
                    ExitCode.NOT_ALLOWED,
                    "permission denied: " + session.terminal().user()
                            + " may not read the value, and so cannot stash it; use systole secret set instead.");
        }
        if (value.equals(KeptSecrets.REFERENCE)) {
            session.remark(name + " of " + resource.id() + " is already a secret.");
            return ExitCode.OK;
        }
        return set(value, false);
    }

    public ExitCode unstash() throws Refusal {
        configure(value());
        keep(Optional.empty());
        return ExitCode.OK;
    }

    /** First nobody needs it, then the nodes forget it. */
    public ExitCode delete(boolean bare) throws Refusal {
        Optional<Element> reference =
                selection().pair().filter(p -> p.attribute("value", "").equals(KeptSecrets.REFERENCE));
        if (!bare && reference.isPresent()) {
            session.delete("nvpair", reference.get().id());
        }
        keep(Optional.empty());
        return ExitCode.OK;
    }
}
