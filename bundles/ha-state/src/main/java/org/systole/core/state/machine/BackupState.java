package org.systole.core.state.machine;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.plugin.ClusterPlugins;
import org.systole.core.plugin.PluginCodec;
import org.systole.core.state.ClusterState;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.Roll;
import org.systole.core.state.StoredFiles;
import org.systole.core.state.StoredXml;

/** What a backup needs of the replicated state besides the configuration. It contains secrets. */
public final class BackupState {
    public static final String ELEMENT = "backup-state";

    /** Where a restored node keeps it until the cluster exists, relative to the node's directory. */
    public static final String FILE = "var/restored.xml";

    /** On a worker, the attribute of the CIB that holds a voter's {@code ha.cf} in Base64. */
    public static final String VOTER_SETTINGS = "voter-settings";

    /** The attribute of the CIB that names the shared files which the backup lacks. */
    public static final String UNSTORED_FILES = "unstored-files";

    private static final String UNCONTROLLED = "uncontrolled";

    private BackupState() {}

    public static Element of(ClusterState state) {
        ClusterPlugins installed =
                new ClusterPlugins(state.plugins().installed(), Optional.empty(), List.of(), new TreeMap<>());
        return Element.of(ELEMENT, "witnesses", StoredXml.names(state.layout().witnesses()))
                .with("workers", StoredXml.names(state.roll().workers()))
                .withChildren(Stream.of(
                                state.secrets().write(),
                                state.users().write(),
                                state.files().write(),
                                PluginCodec.write(installed),
                                uncontrolledBoots(state))
                        .flatMap(part -> part)
                        .toList());
    }

    /** Such a machine outlives the voters, and a fencing of its name would be confirmed while it runs. */
    private static Stream<Element> uncontrolledBoots(ClusterState state) {
        return state.roll().workers().stream()
                .flatMap(worker -> DuplicateMachines.uncontrolledBoots(state, worker).stream()
                        .map(boot -> Element.of(UNCONTROLLED, "node", worker.value(), "boot", boot)));
    }

    private static ClusterState withUncontrolledBoots(ClusterState state, Element saved) {
        if (state.level() < LogLevel.RESTORED_COPIES) {
            return state;
        }
        ClusterState next = state;
        for (NodeId worker : state.roll().workers()) {
            List<String> boots = saved.children(UNCONTROLLED)
                    .filter(entry -> entry.attribute("node", "").equals(worker.value()))
                    .map(entry -> entry.attribute("boot", ""))
                    .toList();
            next = DuplicateMachines.withUncontrolledBoots(next, worker, boots);
        }
        return next;
    }

    /** Adds what the initial CIB of a restored cluster carries. */
    static ClusterState restore(ClusterState state, Element cib) {
        if (cib.child(ELEMENT).isEmpty()) {
            return state;
        }
        Element saved = cib.childOrEmpty(ELEMENT);
        SortedSet<NodeId> witnesses = new TreeSet<>(StoredXml.nodes(saved.attribute("witnesses", "")));
        witnesses.retainAll(state.nodes().keySet());
        ClusterState withWorkers = withUncontrolledBoots(
                WorkerRecords.registered(state, StoredXml.nodes(saved.attribute("workers", "")), true), saved);
        // The backup may be older than a change that moved a resource out of a worker's scope.
        Roll roll = withWorkers.roll().withUnreported(withWorkers.roll().workers());
        for (NodeId witness : witnesses) {
            roll = roll.withWitness(witness, true);
        }
        // A witness runs nothing, so nobody waits for it or fences it.
        boolean unawaited = state.level() >= LogLevel.UNAWAITED_WITNESSES;
        return withWorkers
                .mapNodes(node -> unawaited && witnesses.contains(node.node())
                        ? NodeRecord.awaited(node.node(), "").withLevel(node.level())
                        : node)
                .withSecrets(KeptSecrets.read(saved.children("secret")))
                .withUsers(ClusterUsers.read(saved.children("user")))
                .withFiles(StoredFiles.read(saved))
                .withPlugins(PluginCodec.state(saved.childOrEmpty("plugins")))
                .withRoll(roll);
    }
}
