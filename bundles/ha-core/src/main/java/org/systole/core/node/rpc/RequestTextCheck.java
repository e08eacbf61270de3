package org.systole.core.node.rpc;

import java.util.Optional;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.XmlCharacters;
import org.systole.cib.verify.Secrets;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.LogLevel;

/** Refuses a request whose text the log cannot store unchanged. The text is not repeated, as it may be a secret. */
public final class RequestTextCheck {
    private static final int BAD_DATA = 65;

    private RequestTextCheck() {}

    /** Returns the refusal, if any, at the feature level that all nodes support. */
    public static Optional<Answer> refusal(Verb verb, int level) {
        Verb asked = verb instanceof Verb.OnBehalf wrapped ? wrapped.verb() : verb;
        if (level < LogLevel.MASKED_PARTS
                && asked instanceof Verb.ChangeConfiguration change
                && change.request()
                        .payload()
                        .filter(Secrets::hasStarsInsideValues)
                        .isPresent()) {
            return Optional.of(new Answer.Refused(
                    LeaderRequests.NOT_NOW,
                    "a node runs an earlier version that would store the asterisks as the secret; update all"
                            + " nodes first"));
        }
        if (level < LogLevel.REQUESTED_RESTARTS && asked instanceof Verb.Restart restart) {
            return Optional.of(new Answer.Refused(
                    LeaderRequests.NOT_NOW,
                    "nothing was stopped, because a restart needs this version on all nodes; finish the upgrade, or run"
                            + " systole resource disable " + restart.resource() + " --wait, and then systole resource"
                            + " enable " + restart.resource()));
        }
        if (level < LogLevel.STORED_FILES && asked instanceof Verb.StoreFile store) {
            return Optional.of(new Answer.Refused(
                    LeaderRequests.NOT_NOW,
                    "nothing was changed, because storing " + store.update().file() + " needs this version on all"
                            + " nodes; finish the upgrade first"));
        }
        if (level < LogLevel.PLUGIN_SETS
                && asked instanceof Verb.ChangePlugin change
                && !change.set().isSingle()) {
            return Optional.of(new Answer.Refused(
                    LeaderRequests.NOT_NOW,
                    "nothing was changed, because a set of plug-ins needs this version on all nodes; finish the"
                            + " upgrade, or change one plug-in at a time"));
        }
        return illegalCharacter(asked);
    }

    private static Optional<Answer> illegalCharacter(Verb verb) {
        Element request = asElement(verb);
        return Stream.concat(Stream.of(request), request.descendants())
                .flatMap(element -> element.attributes().entrySet().stream()
                        .filter(attribute -> !XmlCharacters.areLegal(attribute.getValue()))
                        .map(attribute -> "the " + attribute.getKey() + " of " + describe(element)))
                .findFirst()
                .map(place -> new Answer.Refused(
                        BAD_DATA,
                        "nothing was changed: " + place + " contains a control character or invalid Unicode, which"
                                + " the cluster cannot store; remove it, or encode the value, for example in Base64"));
    }

    /** The encoder is a visitor, so every request type that is sent to the coordinator is checked. */
    private static Element asElement(Verb verb) {
        if (verb instanceof Verb.TakeAttribute attribute) {
            return Element.of(
                    "attribute",
                    "name",
                    attribute.name(),
                    "value",
                    attribute.value().orElse(""));
        }
        return VerbCodec.write(verb);
    }

    private static String describe(Element element) {
        String name = element.attribute("name", element.id());
        return name.isEmpty() ? "the request" : element.name() + " " + XmlCharacters.replaceIllegal(name);
    }
}
