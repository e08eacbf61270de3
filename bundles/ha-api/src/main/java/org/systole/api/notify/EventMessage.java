package org.systole.api.notify;

/**
 * Words an event for people. The event may come from a node of an earlier version, so every detail is optional.
 * Titles and texts are fragments that the log file shows too; this class completes them to sentences.
 */
final class EventMessage {
    private static final String FENCED = "fenced: ";

    private final ClusterEvent event;
    private final String title;
    private final String text;

    EventMessage(ClusterEvent event) {
        this.event = event;
        this.title = event.title().strip();
        this.text = event.text().strip();
    }

    String compose() {
        boolean isDigest = event.details().containsKey("events");
        if (isDigest) {
            return "The cluster reports " + detail("events") + " events:\n" + text;
        }
        return event.details().containsKey("test") ? plain() : ofKind();
    }

    private String ofKind() {
        return switch (event.kind()) {
            case NODE_JOINED ->
                title.startsWith("unfencing ") ? fencingAttempt() : plain() + " It has joined the cluster.";
            case NODE_LOST ->
                title.startsWith("fencing ")
                        ? fencingAttempt()
                        : plain() + " Its resources can start elsewhere only when it is known to be down.";
            case NODE_LEFT ->
                "Node " + event.node() + " has left the cluster cleanly, because it was drained or" + " shut down.";
            case NODE_FENCED ->
                text.startsWith(FENCED)
                        ? "Node " + event.node() + " was fenced and is down." + reason(text.substring(FENCED.length()))
                        : plain();
            case FENCING_FAILED -> fencingFailure();
            case NETWORK_LOST, NETWORK_BACK -> sentence("The network " + title) + rest();
            case QUORUM_LOST, QUORUM_GAINED -> sentence("Node " + title) + rest();
            case RESOURCE_STARTED -> started();
            case RESOURCE_STOPPED ->
                resource() + " has stopped on " + event.node()
                        + (detail("cause").isEmpty() ? "." + why() : ", because " + sentence(detail("cause")));
            case RESOURCE_FAILED ->
                resource() + " has failed on " + event.node() + "." + reason(text.equals("failed") ? "" : text);
            case RESOURCE_BLOCKED -> resource() + " is blocked, so the cluster cannot act on it." + reason(text);
            case CONFIGURATION_CHANGED -> configurationChange();
            case COORDINATOR_CHANGED -> plain() + " The nodes have elected it to decide for the cluster.";
            case ATTRIBUTE_CHANGED -> sentence("The " + title);
            case PROBLEM_RAISED ->
                sentence("The cluster has a new problem: " + title) + (text.isEmpty() ? "" : " " + sentence(text));
            case PROBLEM_CLEARED -> sentence("This is " + title) + " It has ended, or was acknowledged.";
        };
    }

    /** The title, and the text unless the title repeats it. */
    private String plain() {
        boolean startsWithNode = !event.node().isEmpty() && title.startsWith(event.node() + " ");
        return sentence((startsWithNode ? "Node " : "") + title) + rest();
    }

    private String rest() {
        return title.contains(text) ? "" : " " + sentence(text);
    }

    private String fencingAttempt() {
        return sentence("The cluster is " + title) + reason(text);
    }

    /** The title of a failed attempt is "fencing NODE with DEVICE from NODE: OUTCOME: TEXT". */
    private String fencingFailure() {
        int end = title.indexOf(": ");
        return end < 0
                ? "Node " + event.node() + " is not fenced, because " + sentence(title) + reason(text)
                : "The attempt at " + title.substring(0, end) + " was not confirmed." + reason(text);
    }

    private String started() {
        String action = switch (detail("task")) {
            case "start" -> " has started on ";
            case "promote" -> " was promoted on ";
            case "demote" -> " was demoted on ";
            case "migrate_from" -> " has migrated to ";
            default -> " is running on ";
        };
        return resource() + action + event.node() + "." + (text.isEmpty() ? why() : rest());
    }

    private String resource() {
        return "Resource " + event.resource() + (detail("group").isEmpty() ? "" : " of group " + detail("group"));
    }

    /** The scheduler's reasons are not part of an event. */
    private String why() {
        return " For the reason, run \"systole why " + event.resource().replaceFirst(":[0-9]+$", "") + "\".";
    }

    /** The text of this kind is raw: user, program, seconds since the epoch, and reason. */
    private String configurationChange() {
        if (detail("version").isEmpty()) {
            return sentence("The " + title);
        }
        return "The configuration was changed to version " + detail("version")
                + (detail("user").isEmpty() ? "" : " by the user " + detail("user"))
                + (detail("client").isEmpty() ? "" : " with " + detail("client")) + "."
                + reason(detail("reason"));
    }

    private String detail(String name) {
        return event.details()
                .getOrDefault(name, "")
                .replaceAll("\\p{Cc}+", " ")
                .strip();
    }

    private static String reason(String cause) {
        return cause.isEmpty() ? "" : " Reason: " + sentence(cause);
    }

    private static String sentence(String words) {
        return words.isEmpty() || ".!?".indexOf(words.charAt(words.length() - 1)) >= 0 ? words : words + ".";
    }
}
