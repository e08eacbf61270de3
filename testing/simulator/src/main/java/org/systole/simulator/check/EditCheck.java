package org.systole.simulator.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.story.Step;

/** A change is made whole or not at all, a replaced configuration is the one that was named, and no command crashes. */
public final class EditCheck implements Check {
    private final Facts facts;
    /** What each version and each exported file states. */
    private final Map<String, Configured> sources = new TreeMap<>();

    private final List<String> authors = new ArrayList<>();

    public EditCheck(Facts facts) {
        this.facts = facts;
        facts.cluster.log.listen((before, entry, after) -> {
            if (!before.configuration().equals(after.configuration())) {
                sources.put(
                        after.version().adminEpoch() + "." + after.version().epoch(),
                        new Configured(after.configuration()));
                authors.add(after.lastChange());
            }
        });
    }

    @Override
    public void beforeStep(Step step) {
        authors.clear();
        if (step.startsWith("sed|systole config export")) {
            sources.remove("cluster.yaml");
        }
    }

    @Override
    public void afterCommand(Step step, Shell.Result result) {
        if (result.code() == ExitCode.SOFTWARE
                || result.errors()
                        .matches("(?s).*(could not validate|failed while processing|java\\.[a-z]+\\.[A-Z]).*")) {
            facts.cluster.report("internal-error", "'" + step.text() + "' has printed: " + result.errors());
        }
        if (result.code() == ExitCode.USAGE
                && !step.text().contains("--reason --dry-run")
                && !result.errors().contains("is a node and a resource") // another command has just created it
                && !result.errors().contains("cannot be empty")) {
            facts.cluster.report("usage-error", "'" + step.text() + "' has printed: " + result.errors());
        }
        if (facts.episode().onlyCause().isPresent() && !step.words().contains("--dry-run")) {
            mistake(step, result)
                    .ifPresent(what -> facts.cluster.report(
                            "not-done/" + step.words().get(1),
                            "'" + step.text() + "' has exited with "
                                    + result.code().number() + ", but " + what));
        }
    }

    private Optional<String> mistake(Step step, Shell.Result result) {
        if (step.startsWith("systole config export") && result.succeeded()) {
            sources.put("cluster.yaml", facts.configured());
        }
        if (!step.startsWith("systole (batch|apply|config rollback)")) {
            return Optional.empty();
        }
        long changes = authors.stream()
                .filter(author -> author.startsWith(step.command().orElseThrow().user() + "\tsystole"))
                .count();
        boolean mayHaveChanged = result.succeeded()
                || step.words().contains("--wait")
                || Set.of(ExitCode.TIMEOUT, ExitCode.NO_QUORUM, ExitCode.NOT_CONNECTED)
                        .contains(result.code());
        if (changes > (mayHaveChanged ? 1 : 0)) {
            return Optional.of("has made " + changes + " changes");
        }
        if (!result.succeeded()) {
            return Optional.empty();
        }
        if (step.startsWith("systole batch")) {
            return lastLine(step.command().orElseThrow().input());
        }
        boolean exact = step.words().contains("--prune") || step.words().contains("rollback");
        return Optional.ofNullable(sources.get(step.words().get(3)))
                .flatMap(source -> difference(objects(source), objects(facts.configured()), exact));
    }

    /** No later line can have undone it. */
    private Optional<String> lastLine(String batch) {
        String[] words = batch.lines().reduce("", (earlier, later) -> later).split(" ", -1);
        return Optional.of("its last line has no effect")
                .filter(any -> words[0].equals("resource")
                        && words[1].matches("create|delete")
                        && facts.configured().resource(words[2]).isPresent() != words[1].equals("create"));
    }

    private static Optional<String> difference(SortedSet<String> wanted, SortedSet<String> actual, boolean exact) {
        return wanted.stream()
                .filter(object -> !actual.contains(object))
                .findFirst()
                .map(object -> "this is missing: " + object)
                .or(() -> actual.stream()
                        .filter(object -> exact && !wanted.contains(object))
                        .findFirst()
                        .map(object -> "this has stayed: " + object));
    }

    /** The resources with their parameters, and the constraints other than those of a move or a ban. */
    private static SortedSet<String> objects(Configured configured) {
        return Stream.concat(
                        Stream.concat(configured.resources().stream(), configured.devices().stream())
                                .map(resource -> resource.id() + " "
                                        + Resource.pairs(resource.element(), "instance_attributes")),
                        configured.xml().childOrEmpty("constraints").children().stream()
                                .map(Element::id)
                                .filter(id -> !id.startsWith("cli-")))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
