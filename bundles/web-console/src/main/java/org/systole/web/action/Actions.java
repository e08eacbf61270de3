package org.systole.web.action;

import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.support.Json;

/**
 * The commands that each user has executed through this node's console. They run apart from the request that started
 * them, so a page finds one again after it has closed the dialog, lost the response or been reloaded.
 */
public final class Actions {
    static final int KEPT = 20;
    static final int MAX_RUNNING = 8;

    private static final Logger LOG = LoggerFactory.getLogger(Actions.class);
    private static final int INTERNAL_ERROR = 70;

    private final Executor executor;
    private final Clock clock;
    private final Runnable onChange;

    /** By the user's name. */
    private final Map<String, History> histories = new HashMap<>();

    /**
     * A user. Results may hold secrets, so a later user with the same name must not see them.
     *
     * @param seal differs for such a user, and after a change of the password
     */
    public record Owner(String name, String seal) {}

    /** @param actions newest first */
    private record History(Owner owner, List<Action> actions) {}

    /**
     * What the page calls an action.
     *
     * @param id chosen by the page, so that it knows it even without a response
     * @param device the fence device that it tests; empty for other actions
     */
    public record Label(String id, String title, String command, String device) {
        public Label {
            if (!id.matches("[\\w-]{1,64}") || title.length() > 1000) {
                throw new IllegalArgumentException("The action has no valid id or title.");
            }
        }
    }

    private record Action(Label label, long started, Optional<CommandResult> result) {
        Map<String, Object> summary() {
            Map<String, Object> json = Json.object("id", label.id(), "title", label.title(), "started", started);
            result.ifPresent(ended -> json.put("code", ended.exitCode()));
            return json;
        }
    }

    /** Calls {@code onChange} whenever an action has started or ended. */
    public Actions(Executor executor, Clock clock, Runnable onChange) {
        this.executor = executor;
        this.clock = clock;
        this.onChange = onChange;
    }

    /**
     * Starts an action, unless the user has one with this id.
     *
     * @return whether it was started
     * @throws IllegalArgumentException if too many of the user's actions are running
     */
    public boolean start(Owner user, Label label, Supplier<CommandResult> work) {
        List<Action> own;
        synchronized (this) {
            if (find(user, label.id()).isPresent()) {
                return false;
            }
            own = actionsOf(user);
            histories.put(user.name(), new History(user, own));
            if (own.stream().filter(action -> action.result().isEmpty()).count() >= MAX_RUNNING) {
                throw new IllegalArgumentException(
                        MAX_RUNNING + " of your actions are still running. Try again when one has ended.");
            }
            own.addFirst(new Action(label, clock.instant().getEpochSecond(), Optional.empty()));
            own.stream()
                    .skip(KEPT)
                    .filter(action -> action.result().isPresent())
                    .toList()
                    .forEach(own::remove);
        }
        onChange.run();
        executor.execute(() -> end(own, label, resultOf(label, work)));
        return true;
    }

    private static CommandResult resultOf(Label label, Supplier<CommandResult> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            LOG.error("SY-1826 The console failed to execute '{}'.", label.command(), e);
            Map<String, Object> status = Json.object(
                    "code", INTERNAL_ERROR, "errors", List.of("An internal error occurred; see the node's log."));
            return new CommandResult(
                    label.command(), INTERNAL_ERROR, Json.HTML_SAFE.write(Json.object("status", status)));
        }
    }

    private void end(List<Action> own, Label label, CommandResult result) {
        synchronized (this) {
            own.replaceAll(action ->
                    action.label().equals(label) ? new Action(label, action.started(), Optional.of(result)) : action);
        }
        onChange.run();
    }

    private List<Action> actionsOf(Owner user) {
        History history = histories.get(user.name());
        return history != null && history.owner().equals(user) ? history.actions() : new ArrayList<>();
    }

    private Optional<Action> find(Owner user, String id) {
        return actionsOf(user).stream()
                .filter(action -> action.label().id().equals(id))
                .findFirst();
    }

    /** The user's actions, newest first. One without a {@code code} is running. */
    public synchronized List<Map<String, Object>> summaries(Owner user) {
        return actionsOf(user).stream().map(Action::summary).toList();
    }

    /** One action with its result, if it has one; an empty object if this node has no record of it. */
    public synchronized Map<String, Object> details(Owner user, String id) {
        return find(user, id)
                .map(action -> {
                    Map<String, Object> json = action.summary();
                    json.put("command", action.label().command());
                    json.put("device", action.label().device());
                    action.result().ifPresent(result -> json.putAll(result.json()));
                    return json;
                })
                .orElse(Map.of());
    }
}
