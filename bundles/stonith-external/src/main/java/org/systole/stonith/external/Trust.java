package org.systole.stonith.external;

import java.util.SortedMap;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.PowerState;
import org.systole.support.Booleans;

/** What an exit code is worth where nothing can be read back: nothing, unless the device's configuration says so. */
final class Trust {
    private static final String ACCEPT = "accept-exit-code";

    private Trust() {}

    static boolean isAccepted(Call call) {
        return Booleans.isTrue(call.parameters().getOrDefault(ACCEPT, ""));
    }

    /** @param claimed what a program that ended with 0 claims to have done */
    static Outcome judge(String type, SortedMap<String, PowerState> claimed, Call call) {
        if (type.equals("fence_kdump") || type.startsWith("fence_heuristics_")) {
            call.steps().note(type + " switches nothing; its exit code is what it observed");
            return new Outcome.Confirmed(claimed, call.steps().soFar()).unverified();
        }
        if (isAccepted(call)) {
            String accept = call.parameters().getOrDefault(ACCEPT, "").strip();
            call.steps()
                    .note("unverified: the exit code of " + type + " is accepted, because " + ACCEPT + "=" + accept);
            return new Outcome.Confirmed(claimed, call.steps().soFar()).unverified();
        }
        return new Outcome.Unknown(
                type + " ended with exit code 0, but its protocol cannot read back the state of " + claimed.keySet()
                        + "; set " + ACCEPT + "=true to trust the exit code; the result is then reported as unverified",
                call.steps().soFar());
    }
}
