package org.systole.core.command.program;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.verify.Secrets;
import org.systole.cib.verify.Values;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Texts;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;
import org.systole.core.request.Verb;
import org.systole.core.state.KeptSecrets;
import org.systole.support.InputLimit;

/** {@code cibsecret}: keeps values of parameters beside the configuration, which then only refers to them. */
final class Cibsecret implements Command {
    /** How many words each needs behind it. */
    private static final Map<String, Integer> TASKS =
            Map.of("set", 3, "get", 2, "check", 2, "stash", 2, "unstash", 2, "delete", 2, "sync", 0);

    @Override
    public Syntax syntax() {
        return new Syntax(
                "cibsecret",
                "keeps secret parameters of resources out of the configuration",
                List.of(
                        "set RESOURCE PARAMETER VALUE",
                        "get | check | stash | unstash | delete RESOURCE PARAMETER",
                        "sync"),
                List.of(
                        Option.flag('C', "no-cib", "do not change the configuration; not for stash and unstash"),
                        Common.FORCE,
                        Common.TIMEOUT,
                        Common.REASON,
                        Common.DRY_RUN),
                List.of("cibsecret set strip passwd - < file", "cibsecret stash strip passwd"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        List<String> words = session.words().operands();
        List<String> known = TASKS.keySet().stream().sorted().toList();
        String task = session.words().operand(0, "the subcommand (" + String.join(", ", known) + ")");
        if (!TASKS.containsKey(task)) {
            throw new UsageError("unknown subcommand '" + task + "'." + DidYouMean.hint(task, known));
        }
        boolean bare = session.words().has("no-cib");
        if (bare && task.endsWith("stash")) {
            throw new UsageError(task + " moves a value between the configuration and the secrets; omit -C");
        }
        if (words.size() != TASKS.get(task) + 1) {
            throw new Refusal(
                    ExitCode.ERROR,
                    task + " takes " + TASKS.get(task) + " arguments, not " + (words.size() - 1)
                            + "; see cibsecret --help");
        }
        if (task.equals("sync")) {
            session.remark("Secrets are replicated to every node through the Raft log; there is nothing to copy.");
            return ExitCode.OK;
        }
        Secret secret = task.equals("delete") && isLeftOver(session, words.get(1), words.get(2))
                ? new Secret(session, Element.of("primitive", "id", words.get(1)), words.get(2))
                : Secret.of(session, words.get(1), words.get(2));
        return switch (task) {
            case "set" -> secret.set(value(session, words.get(3)), bare);
            case "get" -> {
                session.println(secret.value());
                yield ExitCode.OK;
            }
            case "check" -> secret.check(bare);
            case "stash" -> secret.stash();
            case "unstash" -> secret.unstash();
            default -> secret.delete(bare);
        };
    }

    /** Whether the secret has outlived its resource or alert. */
    private static boolean isLeftOver(Session session, String owner, String name) {
        return Values.isId(owner)
                && session.cib().childOrEmpty("configuration").descendants().noneMatch(e -> e.id().equals(owner))
                && (session.cluster().secret(new ResourceId(owner), name).isPresent()
                        || session.snapshot().secrets().isRetained(new KeptSecrets.Key(new ResourceId(owner), name)));
    }

    /** Whoever is on the machine can read a command line, and nobody the standard input. */
    private static String value(Session session, String given) throws Refusal {
        return given.equals("-")
                ? Texts.read(session.terminal(), "-", InputLimit.SECRET).replaceFirst("\\R$", "")
                : given;
    }

    /** One parameter of a resource. */
    private record Secret(Session session, Element resource, String name) {
        static Secret of(Session session, String resource, String name) throws Refusal {
            return new Secret(session, new ResourceTree(session.cib()).resource(resource), name);
        }

        private ResourceId id() {
            return new ResourceId(resource.id());
        }

        private Optional<Element> set() {
            return resource.children("instance_attributes")
                    .filter(s -> s.children("nvpair").anyMatch(this::isMeant))
                    .findFirst();
        }

        private Optional<Element> pair() {
            return set().flatMap(s -> s.children("nvpair").filter(this::isMeant).findFirst());
        }

        private boolean isMeant(Element pair) {
            return pair.attribute("name", "").equals(name);
        }

        private Optional<String> configured() {
            return pair().map(p -> p.attribute("value", ""));
        }

        private Refusal none(String what) {
            return new Refusal(ExitCode.NO_SUCH_OBJECT, what + " " + name + " of " + resource.id() + ".");
        }

        String value() throws Refusal {
            return session.cluster().secret(id(), name).orElseThrow(() -> none("There is no secret"));
        }

        private void keep(Optional<String> value) throws Refusal {
            session.submit(new Verb.KeepSecret(id(), name, value, session.origin()));
        }

        private void configure(String value) throws Refusal {
            String own = resource.id() + "-instance_attributes";
            String set = set().or(() -> resource.child("instance_attributes"))
                    .map(Element::id)
                    .orElse(own);
            String pair = pair().map(Element::id).orElse(own + "-" + name);
            session.change(
                    Operation.MODIFY_OR_CREATE,
                    Element.of(resource.name(), "id", resource.id())
                            .and(Element.of("instance_attributes", "id", set)
                                    .and(Element.of("nvpair", "id", pair, "name", name, "value", value))));
        }

        /** The value comes with a change of the configuration where it can, so that the agents validate it. */
        ExitCode set(String value, boolean bare) throws Refusal {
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
            if (session.words().has("dry-run")) {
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

        ExitCode check(boolean bare) throws Refusal {
            value();
            if (!bare && !configured().filter(KeptSecrets.REFERENCE::equals).isPresent()) {
                throw none("There is a secret, but the configuration does not refer to it:");
            }
            return ExitCode.OK;
        }

        ExitCode stash() throws Refusal {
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

        ExitCode unstash() throws Refusal {
            configure(value());
            keep(Optional.empty());
            return ExitCode.OK;
        }

        /** First nobody needs it, then the nodes forget it. */
        ExitCode delete(boolean bare) throws Refusal {
            Optional<Element> reference =
                    pair().filter(p -> p.attribute("value", "").equals(KeptSecrets.REFERENCE));
            if (!bare && reference.isPresent()) {
                session.change(
                        Operation.DELETE,
                        Element.of("nvpair", "id", reference.get().id()));
            }
            keep(Optional.empty());
            return ExitCode.OK;
        }
    }
}
