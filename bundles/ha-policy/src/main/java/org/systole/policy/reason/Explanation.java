package org.systole.policy.reason;

import java.util.List;
import org.systole.policy.Plan;

/**
 * The decisive causes of what a plan does to a resource, each proved by a plan without it.
 *
 * <p>Most often one cause is enough: without what it names, the resource would fare otherwise. Where several causes
 * suffice alone, as when a resource can run on no node for a different reason on each, taking one away changes nothing;
 * then all of them are listed, and without all of them it would fare otherwise, but not without fewer.
 *
 * @param causes the cause, or the several; empty where nothing the plan names is decisive
 * @param fate what the plan does to the resource
 * @param otherwise what would be done without what the causes name; the same as {@code fate} where there are none
 */
public record Explanation(List<Plan.Reason> causes, Fate fate, Fate otherwise) {
    public Explanation {
        causes = List.copyOf(causes);
    }
}
