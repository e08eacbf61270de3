package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.model.Problem;

class ProblemsTest {
    @Test
    void aResourceIsAProblemUntilItsStartHasEnded() {
        Snapshot snapshot =
                FakeCluster.of(FakeCluster.document("/commands/five.xml")).snapshot();

        assertThat(Problem.causes(snapshot.status().health().problems()))
                .filteredOn(problem -> problem.endsWith("ing"))
                .containsExactly("mail is starting");
    }
}
