package org.systole.stonith.external;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.xml.stream.XMLStreamException;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.support.OcfMetadata;
import org.systole.support.SecretNames;

/**
 * The metadata of a fence agent or a cluster-glue plug-in, converted for the plug-in API.
 *
 * @param actions what a fence agent can do; empty for a plug-in
 * @param needsPlug whether it has several outlets, and needs the name of one
 */
record AgentMetadata(
        String description, List<Parameter> parameters, Set<String> actions, Set<Trait> traits, boolean needsPlug) {
    /** What is known of a program that could not be asked. */
    static final AgentMetadata NOTHING = new AgentMetadata("", List.of(), Set.of(), Set.of(), false);

    /** Set by the request, not by the configuration. */
    private static final Set<String> FROM_REQUEST = Set.of("action", "plug", "port", "nodename");

    AgentMetadata {
        parameters = List.copyOf(parameters);
        actions = Set.copyOf(actions);
        traits = Set.copyOf(traits);
    }

    boolean can(String action) {
        return actions.contains(action);
    }

    boolean takes(String parameter) {
        return parameters.stream().anyMatch(p -> p.name().equals(parameter));
    }

    static AgentMetadata parse(String xml) throws XMLStreamException {
        OcfMetadata document = OcfMetadata.parse(xml);
        Map<String, Parameter> parameters = new LinkedHashMap<>();
        document.parameters().stream()
                .filter(declared -> declared.name().matches("[A-Za-z][A-Za-z0-9_-]*"))
                .forEach(declared -> parameters.putIfAbsent(declared.name(), parameter(declared)));
        Set<String> actions = new TreeSet<>();
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        for (OcfMetadata.Action action : document.actions()) {
            actions.add(action.name());
            if (action.name().equals("on") && action.automatic()) {
                traits.add(Trait.UNFENCES);
            }
            if (action.name().equals("on") && action.onTarget()) {
                traits.add(Trait.ON_TARGET);
            }
        }
        boolean needsPlug = document.parameters().stream()
                .anyMatch(declared -> declared.name().matches("plug|port") && declared.markedRequired());
        return new AgentMetadata(document.description(), List.copyOf(parameters.values()), actions, traits, needsPlug);
    }

    /** The program applies its defaults itself, so they are only shown. */
    private static Parameter parameter(OcfMetadata.Parameter declared) {
        String name = declared.name();
        boolean secret = SecretNames.holdsSecret(name);
        String shown =
                declared.defaultValue().isEmpty() || secret ? "" : " (" + declared.defaultValue() + " by default)";
        return new Parameter(
                name,
                declared.required() && !FROM_REQUEST.contains(name),
                secret,
                "",
                declared.shortDescription().isEmpty() ? name : declared.shortDescription() + shown);
    }
}
