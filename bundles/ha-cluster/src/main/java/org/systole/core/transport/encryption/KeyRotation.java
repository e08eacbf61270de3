package org.systole.core.transport.encryption;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.core.model.NodeRanges;
import org.systole.core.settings.KeyRing;

/**
 * Which keys a node uses while its {@code authkeys} changes, so that no member ever gets what it cannot open: a key is
 * sent with when every member has it, and is given up when none sends with it. Pure; fed with what the members say.
 */
public final class KeyRotation {
    /**
     * For so many rounds nobody may have sent with a key before it is given up. Whoever asked just before the key was
     * taken out of this node's file has acted on the answer by then.
     */
    private static final int QUIET_ROUNDS = 5;

    private final NodeId self;
    private KeyRing listed;
    private KeyRing used;
    private int quiet;
    private Optional<String> problem = Optional.empty();

    /** @param keys from the file, as they were at the start */
    public KeyRotation(NodeId self, KeyRing keys) {
        this.self = self;
        this.listed = keys;
        this.used = keys;
    }

    /** The file has these keys from now on; they are opened at once. */
    public void list(KeyRing keys) {
        listed = keys;
        used = keys.with(used);
        quiet = 0;
    }

    /** Seal and open with these. */
    public KeyRing used() {
        return used;
    }

    /** The keys in the file. */
    public KeyRing listed() {
        return listed;
    }

    /** The keys for a new copy on a worker. One that is kept only for outdated workers must not spread further. */
    public KeyRing issued() {
        return listed.keys().containsKey(used.active()) ? listed.sendingWith(used.active()) : used;
    }

    /** Whether all that the file says is done. */
    public boolean done() {
        return used.active() == listed.active()
                && used.keys().keySet().equals(listed.keys().keySet());
    }

    /** Whether this node's file says what another node's does, as far as that is known. */
    public boolean agrees(byte[] report) {
        return KeyReport.parse(report).filter(own()::agrees).isPresent();
    }

    /** What this node tells the others. */
    public byte[] report() {
        return own().encode();
    }

    private KeyReport own() {
        return new KeyReport(used.active(), listed.active(), listed.fingerprints());
    }

    /**
     * Goes on as far as the members allow.
     *
     * @param answers what each other member just said; empty bytes for one that said nothing
     */
    public void heard(SortedMap<NodeId, byte[]> answers) {
        heard(answers, new TreeSet<>());
    }

    /** The same with the workers that need an old key, because they are not known to have a {@link #listed} one. */
    public void heard(SortedMap<NodeId, byte[]> answers, SortedSet<NodeId> outdatedWorkers) {
        SortedMap<NodeId, KeyReport> reports = new TreeMap<>();
        answers.forEach((node, bytes) -> KeyReport.parse(bytes).ifPresent(report -> reports.put(node, report)));
        Set<NodeId> silent = new TreeSet<>(answers.keySet());
        silent.removeAll(reports.keySet());
        if (silent.isEmpty()) {
            advance(reports.values(), !outdatedWorkers.isEmpty());
        }
        problem = difference(reports).or(() -> waiting(silent)).or(() -> waitingForWorkers(outdatedWorkers));
    }

    private void advance(Collection<KeyReport> others, boolean workersNeedOldKey) {
        int wanted = listed.active();
        if (others.stream().allMatch(other -> other.opens(listed, wanted))) {
            used = used.sendingWith(wanted);
        }
        Set<Integer> old = new TreeSet<>(used.keys().keySet());
        old.removeAll(listed.keys().keySet());
        boolean needed = old.contains(used.active()) || others.stream().anyMatch(o -> old.contains(o.sending()));
        quiet = needed || workersNeedOldKey ? 0 : quiet + 1;
        if (quiet >= QUIET_ROUNDS && !old.isEmpty()) {
            used = listed.sendingWith(used.active());
        }
    }

    /** What an operator has to do before the change of keys can end. */
    public Optional<String> problem() {
        return problem;
    }

    private Optional<String> difference(SortedMap<NodeId, KeyReport> reports) {
        SortedMap<NodeId, KeyReport> all = new TreeMap<>(reports);
        all.put(self, own());
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        all.forEach((node, report) ->
                nodes.computeIfAbsent(words(report), w -> new ArrayList<>()).add(node.value()));
        if (nodes.size() < 2) {
            return Optional.empty();
        }
        String who = nodes.entrySet().stream()
                .map(group -> String.join(", ", group.getValue()) + ": " + group.getKey())
                .collect(Collectors.joining("; "));
        return Optional.of("authkeys differs between the nodes (" + who + "). " + self + " sends with key "
                + used.active() + " for now. Make the file identical on all nodes; it is reloaded within seconds");
    }

    private String words(KeyReport report) {
        List<String> keys = new ArrayList<>();
        SortedMap<Integer, String> own = listed.fingerprints();
        report.listed()
                .forEach((number, print) -> keys.add(number
                        + (print.equals(own.getOrDefault(number, print))
                                ? ""
                                : " with a different value than on " + self)));
        return "auth " + report.auth() + " with keys " + String.join(", ", keys);
    }

    private Optional<String> waitingForWorkers(SortedSet<NodeId> workers) {
        return workers.isEmpty()
                        || listed.keys().keySet().containsAll(used.keys().keySet())
                ? Optional.empty()
                : Optional.of(self
                        + " still accepts a key that its authkeys no longer lists, because these workers have"
                        + " reported no other: "
                        + NodeRanges.list(workers.stream().map(NodeId::value).toList(), ", ")
                        + ". Update their authkeys before you restart a voter");
    }

    private Optional<String> waiting(Set<NodeId> silent) {
        return done() || silent.isEmpty()
                ? Optional.empty()
                : Optional.of(self + " continues with " + used + ", because "
                        + silent.stream().map(NodeId::value).collect(Collectors.joining(", "))
                        + " cannot report the installed keys");
    }
}
