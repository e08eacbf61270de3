package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.View;
import org.systole.core.state.Entry;

/** A node has just come back when another one begins to lead, whose view does not have it yet. */
class NewcomerTest {
    private static final NodeId BACK = Members.NODE1;
    private static final Incarnation NOW = new Incarnation("uuid-node1", "boot2", 2);

    private final Members members = new Members("<crm_config/><nodes/><resources/><constraints/>", "systole:node");
    private final Coordinator coordinator = members.coordinator();

    @BeforeEach
    void anotherLeads() {
        members.known.leadership = new Leadership(1, Optional.of(Members.NODE2), false);
        look();
        members.lost(BACK);
        members.apply(new Entry.Joined(1, BACK, NOW, 100));
        members.see(List.of(Members.NODE2, Members.SELF));
        look();
        members.known.leadership = new Leadership(1, Optional.of(Members.SELF), true);
    }

    private List<Entry> look() {
        List<Entry> entries = new ArrayList<>();
        coordinator.decide();
        members.submitted().stream().filter(Entry.Lost.class::isInstance).forEach(entries::add);
        return entries;
    }

    private void see(Incarnation life) {
        TreeMap<NodeId, Incarnation> view = new TreeMap<>(members.known.view.members());
        view.put(BACK, life);
        members.known.view = new View(9, view);
    }

    @Test
    void itIsNotGivenUpBeforeTheViewCanHaveIt() {
        assertThat(look()).isEmpty();

        see(NOW);
        members.known.nowMillis += 60_000;
        assertThat(look()).isEmpty();
    }

    @Test
    void itIsGivenUpWhenItDoesNotCome() {
        look();
        members.known.nowMillis += 5000;

        assertThat(look()).hasSize(1);
    }

    @Test
    void itIsGivenUpAtOnceWhenItWasInViewAndLeavesIt() {
        see(NOW);
        look();
        members.see(List.of(Members.NODE2, Members.SELF));

        assertThat(look()).hasSize(1);
    }
}
