package org.systole.simulator;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.core.controller.event.Event;
import org.systole.core.request.Verb;
import org.systole.simulator.Options.Habit;

/**
 * The people who live with a simulated cluster. They ask for what they want by the same verbs as the commands do, and
 * correct after a while what they got wrong.
 */
final class Operators {
    private static final long TWO_DAYS = 172_800;

    private final Simulation simulation;
    private final Agenda agenda;
    private final List<Habit> habits;
    private final ComeAndGo comeAndGo;
    private Element saved = Element.of("configuration");

    Operators(Simulation simulation) {
        this.simulation = simulation;
        this.agenda = simulation.agenda;
        this.comeAndGo = new ComeAndGo(simulation, this);
        this.habits = List.copyOf(simulation.options.habits());
    }

    /** Does what one of their habits is, if they have any. */
    void act() {
        if (habits.isEmpty() || !simulation.log.committed().seeded()) {
            return;
        }
        List<Element> services = Changes.services(configuration());
        Element one = services.get(agenda.pick(services.size()));
        NodeId node = simulation.names().get(agenda.pick(simulation.names().size()));
        boolean often = habits.contains(Habit.NODES) && agenda.chance(0.5); // each of their changes takes several steps
        switch (often ? Habit.NODES : habits.get(agenda.pick(habits.size()))) {
            case PARAMETERS ->
                change(
                        Operation.MODIFY,
                        agenda.chance(0.3)
                                ? Changes.parameter(one, Given.SIZE, String.valueOf(1 + agenda.pick(3)))
                                : Changes.parameter(one, Given.ADDRESS, moved(one)));
            case TYPE -> retype(one.attribute("template").isPresent() ? "template" : "primitive", one);
            case TEMPLATE -> retype("template", Element.of("template", "id", Configurations.TEMPLATE));
            case DELETE -> delete();
            case RENAME -> rename();
            case REGROUP -> regroup();
            case MISTYPE -> {
                change(Operation.MODIFY, Changes.parameter(one, Given.SIZE, Changes.TYPO));
                correctSoon();
            }
            case RESTORE -> restore();
            case STANDBY -> {
                change(Operation.MODIFY, standby(node));
                correctSoon();
            }
            case MAINTENANCE -> {
                change(Operation.MODIFY, agenda.chance(0.3) ? maintenance() : unmanaged(one));
                correctSoon();
            }
            case BAN -> change(Operation.MODIFY_OR_CREATE, ban(agenda.chance(0.5) ? "v0" : "v1", node));
            case CLOCK -> misset(node);
            case LOCKS -> {
                change(Operation.MODIFY, locks());
                ask(new Verb.Drain(node, "simulator"));
            }
            case NODES -> comeAndGo.act(node);
            case OPTION_SYNTAX ->
                change(
                        Operation.REPLACE,
                        OptionSyntax.rewritten(
                                configuration(),
                                agenda.pick(OptionSyntax.FORMS),
                                simulation.log.committed().time()));
        }
    }

    /** Another address of those that only this service has. */
    private String moved(Element service) {
        String now = Changes.value(service, Given.ADDRESS);
        return now.replaceAll("[.].*", "") + "." + agenda.pick(3);
    }

    private void retype(String kind, Element what) {
        String id = kind.equals("template") ? Configurations.TEMPLATE : what.id();
        change(Operation.MODIFY, Element.of(kind, "id", id, "type", agenda.chance(0.5) ? "Daemon" : "Service"));
    }

    /** A service of the top level that no constraint names, so that it can be moved about. */
    private Optional<Element> loose() {
        return configuration().childOrEmpty("resources").children().stream()
                .filter(e -> Configurations.LOOSE.contains(
                        e.name().equals("clone") ? e.childOrEmpty("primitive").id() : e.id()))
                .findFirst();
    }

    private void delete() {
        loose().ifPresent(old -> {
            change(Operation.DELETE, Element.of(old.name(), "id", old.id()));
            if (agenda.chance(0.7)) {
                agenda.within(20, 4000, () -> change(Operation.CREATE, old));
            }
        });
    }

    private void rename() {
        loose().filter(e -> e.name().equals("primitive")).ifPresent(old -> {
            String other = Configurations.LOOSE.get(agenda.pick(Configurations.LOOSE.size()));
            boolean taken = Changes.services(configuration()).stream().anyMatch(s -> s.id().equals(other));
            if (!taken) {
                resources(old, Stream.of(old.with("id", other)));
            }
        });
    }

    /** Into a clone or out of it, or to the end of the first group or out of that. */
    private void regroup() {
        Optional<Element> loose = loose();
        Element group = configuration().childOrEmpty("resources").childOrEmpty("group");
        Optional<Element> grouped = group.children("primitive")
                .filter(p -> Configurations.LOOSE.contains(p.id()))
                .findFirst();
        if (grouped.isPresent()) {
            resources(group, Stream.of(group.mapChildren(c -> c.equals(grouped.get()) ? null : c), grouped.get()));
        } else if (loose.isPresent() && loose.get().name().equals("clone")) {
            resources(loose.get(), loose.get().children("primitive"));
        } else if (loose.isPresent() && agenda.chance(0.5)) {
            resources(
                    loose.get(),
                    Stream.of(Element.of("clone", "id", "c-" + loose.get().id()).and(loose.get())));
        } else if (loose.isPresent()) {
            Element all = configuration().childOrEmpty("resources");
            Element without = Changes.replaced(all, loose.get(), Stream.of());
            change(Operation.REPLACE, Changes.replaced(without, group, Stream.of(group.and(loose.get()))));
        }
    }

    private void resources(Element old, Stream<Element> others) {
        change(Operation.REPLACE, Changes.replaced(configuration().childOrEmpty("resources"), old, others));
    }

    private void restore() {
        if (saved.children().isEmpty() || agenda.chance(0.5)) {
            saved = configuration();
        } else {
            change(Operation.REPLACE, saved);
        }
    }

    private Element standby(NodeId node) {
        String id = configuration()
                .childOrEmpty("nodes")
                .children("node")
                .filter(n -> n.attribute("uname", "").equals(node.value()))
                .map(Element::id)
                .findFirst()
                .orElseThrow();
        return Changes.xml(
                "<node id='%s'><instance_attributes id='n-%s'>"
                        + "<nvpair id='n-%s-s' name='standby' value='true'/></instance_attributes></node>",
                id, id, id);
    }

    private static Element maintenance() {
        return Changes.xml("<cluster_property_set id='options'>"
                + "<nvpair id='o-maintenance' name='maintenance-mode' value='true'/></cluster_property_set>");
    }

    private Element locks() {
        return Changes.xml(
                "<cluster_property_set id='options'><nvpair id='o-lock' name='shutdown-lock' value='%s'/>"
                        + "<nvpair id='o-limit' name='shutdown-lock-limit' value='%s'/></cluster_property_set>",
                agenda.chance(0.8), agenda.pick(3) * 4);
    }

    private static Element unmanaged(Element service) {
        return Changes.xml(
                "<primitive id='%s'><meta_attributes id='%s'>"
                        + "<nvpair id='%s-managed' name='is-managed' value='false'/></meta_attributes></primitive>",
                service.id(), service.childOrEmpty("meta_attributes").id(), service.id());
    }

    private Element ban(String service, NodeId node) {
        return Changes.xml(
                "<rsc_location id='ban-%s' rsc='%s'><rule id='ban-%s-r' score='-INFINITY' boolean-op='and'>"
                        + "<expression id='ban-%s-n' attribute='#uname' operation='eq' value='%s'/>"
                        + "<date_expression id='ban-%s-d' operation='lt' end='%s'/></rule></rsc_location>",
                service,
                service,
                service,
                service,
                node,
                service,
                Instant.ofEpochSecond(simulation.seconds() + 2 + agenda.pick(6)));
    }

    private void misset(NodeId node) {
        long[] off = {TWO_DAYS, -TWO_DAYS, 3600, 20, -20};
        simulation.world.machine(node).clockOff = off[agenda.pick(off.length)];
        simulation.tale(node + "'s clock is off by " + simulation.world.machine(node).clockOff + " s");
        agenda.within(1000, 20_000, () -> simulation.world.machine(node).clockOff = 0);
    }

    private void correctSoon() {
        agenda.within(300, 6000, this::correct);
    }

    /** Everything that was set aside or mistyped is put right. */
    void correct() {
        Element right = Changes.corrected(configuration());
        if (!right.equals(configuration())) {
            change(Operation.REPLACE, right);
        }
    }

    void change(Operation operation, Element payload) {
        ask(new Verb.ChangeConfiguration(
                new CibRequest(operation, "", Optional.of(payload), "operator", "simulator", ""), "simulator"));
    }

    void ask(Verb verb) {
        simulation.log.leader().map(simulation.processes()::get).ifPresent(p -> {
            String what = verb instanceof Verb.ChangeConfiguration c
                    ? c.request().operation() + " "
                            + c.request().payload().map(Operators::shown).orElse("")
                    : verb.toString();
            simulation.tale("an operator asks " + p.node + ": " + what);
            if (verb instanceof Verb.Fence fence) {
                simulation.causes.add(fence.node(), "an operator asked for it");
            }
            p.tell(new Event.Asked(-1, verb));
        });
    }

    private static String shown(Element payload) {
        String text = payload.toString().replaceAll("\\s+", " ");
        return text.length() > 400 ? text.substring(0, 400) + "..." : text;
    }

    private Element configuration() {
        return simulation.log.committed().configuration();
    }
}
