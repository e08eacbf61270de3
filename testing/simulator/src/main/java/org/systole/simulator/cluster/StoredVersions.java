package org.systole.simulator.cluster;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.core.command.ConfigurationVersions;
import org.systole.core.command.ConfigurationVersions.Version;
import org.systole.core.node.history.VersionFiles;
import org.systole.core.state.ClusterState;

/** The versions of the configuration on one machine's disk. */
final class StoredVersions implements ConfigurationVersions {
    private final SortedMap<CibVersion, Change> changes = new TreeMap<>();
    private ClusterState last = ClusterState.empty();

    private record Change(ClusterState before, ClusterState after) {}

    void applied(ClusterState state) {
        if (state.seeded() && !state.configuration().equals(last.configuration())) {
            changes.put(
                    new CibVersion(state.version().adminEpoch(), state.version().epoch(), 0), new Change(last, state));
            last = state;
        }
    }

    @Override
    public List<Version> all() {
        return changes.values().stream()
                .map(change -> VersionFiles.version(change.before(), change.after()))
                .toList();
    }

    @Override
    public Optional<Element> configuration(CibVersion version) {
        return Optional.ofNullable(changes.get(new CibVersion(version.adminEpoch(), version.epoch(), 0)))
                .map(change -> change.after().configuration());
    }
}
