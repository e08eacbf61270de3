package org.systole.agent.ipaddr;

import java.util.Optional;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;

/** Refuses to start an address that its clone would put on several nodes. */
final class CloneCheck {
    private CloneCheck() {}

    /** On the loopback device an address is not announced, so the servers behind an LVS director may all have it. */
    static Optional<Result> refusal(Settings settings) {
        var meta = settings.request().meta();
        String resource = settings.request().resource().value();
        if (settings.isOn("unique_clone_address")) {
            return settings.instance().isPresent()
                    ? Optional.empty()
                    : refuse("unique_clone_address=true of " + resource
                            + " needs a clone with globally-unique=true; set that, or remove the parameter");
        }
        boolean several = !meta.getOrDefault("clone_max", "1").matches("[01]");
        return several && !settings.isOnLoopback()
                ? refuse(resource + " is in a clone, so several nodes would have " + settings.address()
                        + "; remove it from the clone, or set unique_clone_address=true and globally-unique=true")
                : Optional.empty();
    }

    private static Optional<Result> refuse(String reason) {
        return Optional.of(new Result(Status.NOT_CONFIGURED, reason));
    }
}
