package org.systole.simulator.generate;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.simulator.check.Resource;
import org.systole.simulator.cluster.SimulatedAgent;

/** The commands that store, change and remove passwords. The agents accept those that begin with {@code right}. */
final class SecretEvents {
    private SecretEvents() {}

    static List<EventKind> events() {
        return List.of(
                EventKind.ifPossible(moment -> owner(moment)
                                .map(owner -> hasPassword(owner) && moment.dice.chance(0.7)
                                        ? change(moment, owner)
                                        : set(moment, owner)))
                        .times(4)
                        .inSequence(),
                EventKind.ifPossible(moment -> owner(moment)
                                .map(owner -> moment.follows("delete")
                                        ? moment.dice.chance(0.6) ? EditEvents.rollback(moment) : recreate(moment)
                                        : hasPassword(owner) ? remove(moment, owner) : set(moment, owner)))
                        .times(3)
                        .inSequence());
    }

    /** Each is different, so that a check can tell where it came from. */
    static String secret(Moment moment) {
        return "right-" + moment.dice.between(10_000, 99_999);
    }

    /** Mostly one that has a password already. */
    private static Optional<Resource> owner(Moment moment) {
        List<Resource> all = Stream.concat(
                        moment.configured.primitives().stream(), moment.configured.devices().stream())
                .toList();
        return moment.dice
                .any(all.stream()
                        .filter(owner -> hasPassword(owner) && moment.dice.chance(0.7))
                        .toList())
                .or(() -> moment.dice.any(
                        moment.dice.chance(0.3) ? moment.configured.devices() : moment.configured.primitives()));
    }

    private static boolean hasPassword(Resource owner) {
        return Resource.pairs(owner.element(), "instance_attributes").containsKey("password");
    }

    private static String noun(Resource owner) {
        return owner.isDevice() ? "stonith" : "resource";
    }

    private static String set(Moment moment, Resource owner) {
        String value = owner.isDevice() || moment.dice.chance(hasPassword(owner) ? 0.5 : 0.85)
                ? secret(moment)
                : secret(moment).replace("right", "wrong");
        String update = noun(owner) + " update " + owner.id() + " password=";
        return switch (moment.dice.between(0, 6)) {
            case 0, 1, 2 ->
                moment.change("systole " + update + "-" + moment.dice.maybe(0.1, " --force")) + " <<< " + value;
            case 3 -> moment.change("systole " + update + value);
            case 4 -> moment.change("systole secret set " + owner.id() + " password") + " <<< " + value;
            case 5 -> moment.command("cibsecret set " + owner.id() + " password " + value);
            default -> moment.change("systole batch") + " <<< " + update + value + " --store-secrets";
        };
    }

    /** A new resource, mostly with the name of a deleted one whose secret is retained. */
    private static String recreate(Moment moment) {
        String id = moment.dice
                .any(moment.simulated().log.committed().secrets().all().keySet().stream()
                        .map(Object::toString)
                        .filter(name -> name.matches("[rn]\\d+b*")
                                && moment.configured.resource(name).isEmpty())
                        .toList())
                .orElse("n1");
        return moment.change("systole resource create " + id + " " + SimulatedAgent.SERVICE
                + " password=lrm:// op monitor interval=4s");
    }

    private static String rename(Moment moment, Resource owner) {
        return moment.change("systole batch --force") + " <<< resource delete " + owner.id() + " ;; resource create "
                + owner.id() + "b " + owner.agent()
                + Resource.pairs(owner.element(), "instance_attributes").entrySet().stream()
                        .map(pair -> " " + pair)
                        .collect(Collectors.joining())
                + " op monitor interval=4s";
    }

    private static String change(Moment moment, Resource owner) {
        if (owner.agent().equals(SimulatedAgent.SERVICE) && moment.dice.chance(0.3)) {
            int size = moment.dice.between(10_000, 99_999);
            return moment.follows("password=-") && moment.dice.chance(0.4)
                    ? EditEvents.rollback(moment)
                    : moment.change("systole resource update " + owner.id() + " size=" + size + " password=-") + " <<< "
                            + SimulatedAgent.PASSWORD_OF_SIZE + size;
        }
        if (!owner.isDevice() && moment.dice.chance(0.3)) {
            return moment.follows("restart")
                    ? set(moment, owner)
                    : moment.dice.oneOf(
                            moment.command("cibsecret delete " + owner.id() + " password --no-cib"),
                            moment.change("systole resource update " + owner.id() + " password=lrm://"),
                            moment.command("systole resource restart " + owner.id()));
        }
        if (moment.dice.chance(0.6)) {
            return set(moment, owner);
        }
        String action = moment.dice.oneOf("stash", "unstash", "stash", "unstash", "delete");
        return moment.command(
                moment.dice.oneOf("systole secret ", "cibsecret ") + action + " " + owner.id() + " password");
    }

    /** Deletes the owner, perhaps to create it again in the same change. */
    private static String remove(Moment moment, Resource owner) {
        String delete = noun(owner) + " delete " + owner.id();
        if (owner.isDevice() && moment.dice.chance(0.4)) {
            SortedMap<String, String> parameters = Resource.pairs(owner.element(), "instance_attributes");
            parameters.put("password", secret(moment));
            return moment.change("systole batch --force") + " <<< " + delete + " ;; stonith create " + owner.id() + " "
                    + owner.element().attribute("type", "")
                    + parameters.entrySet().stream()
                            .map(pair -> " \"" + pair + "\"")
                            .collect(Collectors.joining())
                    + (owner.element().child("meta_attributes").isPresent() ? " meta " : "")
                    + Resource.pairs(owner.element(), "meta_attributes").entrySet().stream()
                            .map(Object::toString)
                            .collect(Collectors.joining(" "))
                    + " --store-secrets";
        }
        if (owner.agent().equals(SimulatedAgent.SERVICE) && owner.path().size() == 1 && moment.dice.chance(0.3)) {
            return rename(moment, owner);
        }
        return moment.dice.chance(0.6) ? moment.change("systole " + delete + " --force") : EditEvents.rollback(moment);
    }
}
