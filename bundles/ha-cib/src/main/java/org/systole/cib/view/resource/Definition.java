package org.systole.cib.view.resource;

import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a resource is operated with: its agent and the parameters that agent is given, with templates, references and
 * rules worked in. What runs is stopped and watched with the definition it was started with, whatever the
 * configuration says since.
 *
 * @param agent {@code class:provider:type}, or {@code class:type} where the class has no providers
 * @param parameters by name; a secret stands here as in the configuration, so one that is kept in a file as the file's
 *     name
 */
public record Definition(String agent, SortedMap<String, String> parameters) {
    /** The prefix of a fencing driver's type among the agents. */
    public static final String FENCING = "stonith:";

    public Definition {
        Objects.requireNonNull(agent);
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }

    /** Whether it is of a fence device; these are used as configured, so that their parameters are left out here. */
    public boolean fencing() {
        return agent.startsWith(FENCING);
    }

    /** The digest the history of such an operation should have; the operation may have parameters of its own. */
    public String digest(Operation operation) {
        return Digest.operationDigest(parameters, operation);
    }

    /** The names alone: values may be secrets. */
    @Override
    public String toString() {
        return agent + " " + parameters.keySet();
    }
}
