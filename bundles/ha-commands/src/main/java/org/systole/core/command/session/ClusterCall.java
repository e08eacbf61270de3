package org.systole.core.command.session;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.systole.core.command.ClusterAccess;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;

/** Submits a request and waits for its answer. If none comes, the outcome is unknown. */
final class ClusterCall {
    private static final Duration GRACE = Duration.ofSeconds(2);

    private ClusterCall() {}

    static Answer await(ClusterAccess cluster, Verb verb, Duration patience) {
        try {
            return cluster.submit(verb, patience).get(patience.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return new Answer.Unknown("no response within " + patience.toSeconds()
                    + "s; the request may still complete. Check with systole status, then retry if necessary");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Answer.Unknown("the node is stopping; the request may still complete");
        } catch (ExecutionException e) {
            return new Answer.Unknown("the node failed while processing the request: " + e.getCause()
                    + "; the request may still complete. See the node's log file");
        }
    }
}
