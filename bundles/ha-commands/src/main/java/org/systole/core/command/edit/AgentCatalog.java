package org.systole.core.command.edit;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.xml.stream.XMLStreamException;
import org.systole.core.command.ExitCode;
import org.systole.core.command.check.AgentNames;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.support.OcfMetadata;

/** The cluster's resource agents and fencing drivers. */
public final class AgentCatalog {
    static final String STONITH = AgentNames.STONITH;

    private final Session session;

    public AgentCatalog(Session session) {
        this.session = session;
    }

    SortedSet<String> names(boolean fenceDevices) {
        return AgentNames.offered(session.snapshot()).stream()
                .filter(agent -> agent.startsWith(STONITH) == fenceDevices)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The full name of the agent that the next argument names. */
    String next(Arguments arguments, boolean fenceDevice) throws Refusal, UsageError {
        String name = arguments.next(fenceDevice ? "the device type" : "the agent");
        SortedSet<String> known = names(fenceDevice);
        List<String> found = AgentNames.matching(name, known);
        if (found.size() > 1) {
            throw new Refusal(
                    ExitCode.MULTIPLE,
                    "The agent name '" + name + "' is ambiguous; specify " + String.join(" or ", found) + ".");
        }
        if (found.size() == 1) {
            if (!fenceDevice && !found.contains(name) && !arguments.hasOption("quiet")) {
                session.remark("Using the agent " + found.get(0) + ".");
            }
            return found.get(0);
        }
        if (!AgentNames.matching(name, names(!fenceDevice)).isEmpty()) {
            throw new UsageError(
                    name + " is an agent for systole " + (fenceDevice ? "resource" : "stonith") + " create");
        }
        String full = fenceDevice && !name.startsWith(STONITH) ? STONITH + name : name;
        // The review of the change judges a full name, unless no agent is known at all.
        if (full.contains(":") && (arguments.hasOption("force") || !known.isEmpty())) {
            return full;
        }
        throw new Refusal(
                ExitCode.NO_SUCH_OBJECT,
                AgentNames.whyUnknown(name, known)
                        + " To configure it before it is installed, use its full name and --force.");
    }

    /** Empty if this node does not have the agent. */
    Optional<OcfMetadata> describe(String agent) throws Refusal {
        Optional<String> xml = session.cluster().describe(agent);
        try {
            return xml.isEmpty() ? Optional.empty() : Optional.of(OcfMetadata.parse(xml.get()));
        } catch (XMLStreamException e) {
            throw new Refusal(
                    ExitCode.DATA, "The metadata of " + agent + " is not valid XML; fix the agent: " + e.getMessage());
        }
    }
}
