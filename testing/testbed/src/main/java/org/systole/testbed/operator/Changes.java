package org.systole.testbed.operator;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws what the operator does next, so that it makes sense with the configuration there is. Not thread-safe. */
final class Changes {
    /** So that the kernels' work stays small and the free addresses and disks are not used up. */
    private static final int MOST_RESOURCES = 18;

    private static final int FEWEST_UNITS = 3;
    private static final int FEWEST_NODES = 3;

    private final Random random;
    private final Soundness soundness;
    private final Values values;
    private final Elements elements;
    private final Additions additions;
    private final Deque<List<Resource>> deleted = new ArrayDeque<>();

    Changes(Random random, Supplies supplies) {
        this.random = random;
        this.soundness = new Soundness(supplies);
        this.values = new Values(random, supplies);
        this.elements = new Elements(supplies);
        this.additions = new Additions(random, elements, values);
    }

    /**
     * The next change.
     *
     * @param mayLoseNode whether a node may lose its power or its process now
     */
    Change next(Configuration now, boolean mayLoseNode) {
        while (true) {
            Change.Kind kind = kind();
            boolean loss = kind == Change.Kind.CUT_POWER || kind == Change.Kind.KILL_NODE_PROCESS;
            Optional<Change> change = loss && !mayLoseNode ? Optional.empty() : of(kind, now);
            if (change.isPresent()) {
                return change.get();
            }
        }
    }

    private Change.Kind kind() {
        int all = Arrays.stream(Change.Kind.values())
                .mapToInt(Change.Kind::weight)
                .sum();
        int left = random.nextInt(all);
        for (Change.Kind kind : Change.Kind.values()) {
            left -= kind.weight();
            if (left < 0) {
                return kind;
            }
        }
        throw new IllegalStateException("the weights add up to less than " + all);
    }

    /** A change of this kind; empty if there is nothing to do it to. */
    Optional<Change> of(Change.Kind kind, Configuration now) {
        return switch (kind) {
            case PARAMETER -> resource(now, r -> soundness.isSound(r, now)).map(r -> set(kind, r, values.other(r)));
            case PLACE ->
                resource(now, r -> soundness.isSound(r, now) && values.isFree(r))
                        .map(r -> set(kind, r, values.otherPlace(r, now)));
            case MISTYPE -> resource(now, r -> soundness.areSound(now)).map(this::mistype);
            case CORRECT -> resource(now, r -> soundness.isWrong(r, now)).map(r -> correct(r, now));
            case TYPE -> resource(now, Resource::isAddress).map(Changes::otherType);
            case ADD -> now.resources().size() < MOST_RESOURCES ? additions.any(now) : Optional.empty();
            case ADD_AGAIN -> again(now);
            case DELETE -> now.units().size() > FEWEST_UNITS ? delete(now) : Optional.empty();
            case RENAME -> resource(now, r -> true).map(r -> rename(r, now));
            case REGROUP -> regroup(now);
            case DISABLE ->
                resource(now, r -> now.resources().stream().noneMatch(Resource::isDisabled))
                        .map(r -> role(kind, random.nextBoolean() ? r.id() : r.unit(), "Stopped"));
            case ENABLE ->
                resource(now, Resource::isDisabled)
                        .map(r -> role(kind, random.nextBoolean() ? r.id() : r.unit(), "Started"));
            case BAN -> resource(now, r -> r.banned().isEmpty()).map(r -> ban(r.unit(), now));
            case MOVE ->
                resource(now, r -> true)
                        .flatMap(r -> node(
                                        now, n -> isFree(n, now) && !r.banned().contains(n))
                                .map(n -> crmResource(kind, r.unit(), "--move", "-N", n)));
            case CLEAR -> resource(now, r -> true).map(r -> crmResource(kind, r.unit(), "--clear"));
            case CLEAN_UP ->
                resource(now, r -> true)
                        .map(r -> crmResource(kind, r.unit(), random.nextBoolean() ? "--cleanup" : "--refresh"));
            case UNMANAGE ->
                resource(now, r -> !now.isMaintained()).map(r -> meta(kind, r.unit(), "is-managed", "false"));
            case MAINTENANCE ->
                now.isMaintained()
                        ? Optional.empty()
                        : Optional.of(Change.typed(
                                kind, "cluster", List.of("crm_attribute", "-n", "maintenance-mode", "-v", "true")));
            case STANDBY ->
                node(now, n -> isFree(n, now) && free(now) > FEWEST_NODES).map(n -> standby(kind, n, "on"));
            case ONLINE -> node(now, n -> now.standby().contains(n)).map(n -> standby(kind, n, "off"));
            case KILL_DAEMON, HANG_DAEMON ->
                resource(now, r -> r.isDaemon() && !r.isDisabled()).map(r -> Change.byHand(kind, r.parameter("alias")));
            case REMOVE_ADDRESS ->
                resource(now, r -> r.isAddress() && !r.isDisabled()).map(r -> Change.byHand(kind, r.parameter("ip")));
            case UNMOUNT ->
                resource(now, r -> r.isMount() && values.isFree(r) && !r.isDisabled())
                        .map(r -> Change.byHand(kind, r.parameter("directory")));
            case CUT_POWER, KILL_NODE_PROCESS ->
                node(now, n -> now.online().size() == now.nodes().size() && free(now) > FEWEST_NODES)
                        .map(n -> Change.byHand(kind, n));
        };
    }

    private Optional<Resource> resource(Configuration now, Predicate<Resource> wanted) {
        return values.any(now.resources().stream().filter(wanted).toList());
    }

    private Optional<String> node(Configuration now, Predicate<String> wanted) {
        return values.any(now.nodes().stream().filter(wanted).toList());
    }

    private static boolean isFree(String node, Configuration now) {
        return now.online().contains(node) && !now.standby().contains(node);
    }

    private static long free(Configuration now) {
        return now.nodes().stream().filter(node -> isFree(node, now)).count();
    }

    private static Change crmResource(Change.Kind kind, String unit, String... words) {
        List<String> command = new ArrayList<>(List.of("crm_resource", "-r", unit));
        command.addAll(List.of(words));
        return Change.typed(kind, unit, command);
    }

    private static Change set(Change.Kind kind, Resource resource, Map.Entry<String, String> value) {
        return crmResource(kind, resource.id(), "-p", value.getKey(), "-v", value.getValue());
    }

    /** Half of them are refused; the others are forced, and fail at the start. */
    private Change mistype(Resource resource) {
        Map.Entry<String, String> wrong = values.mistyped(resource);
        return random.nextBoolean()
                ? set(Change.Kind.MISTYPE, resource, wrong)
                : crmResource(
                        Change.Kind.MISTYPE, resource.id(), "-p", wrong.getKey(), "-v", wrong.getValue(), "--force");
    }

    private static Change meta(Change.Kind kind, String id, String name, String value) {
        return crmResource(kind, id, "--meta", "-p", name, "-v", value);
    }

    private static Change role(Change.Kind kind, String id, String role) {
        return meta(kind, id, "target-role", role);
    }

    private static Change standby(Change.Kind kind, String node, String value) {
        return Change.typed(kind, node, List.of("crm_standby", "-N", node, "-v", value));
    }

    /** With what real operators do next, so that the failures of the wrong value are forgotten. */
    private Change correct(Resource resource, Configuration now) {
        Map.Entry<String, String> right = values.corrected(resource, now);
        return new Change(
                Change.Kind.CORRECT,
                resource.id(),
                List.of(
                        List.of("crm_resource", "-r", resource.id(), "-p", right.getKey(), "-v", right.getValue()),
                        List.of("crm_resource", "-r", resource.unit(), "--cleanup")));
    }

    private static Change otherType(Resource resource) {
        String type = resource.type().equals("IPaddr") ? "IPaddr2" : "IPaddr";
        return Change.typed(
                Change.Kind.TYPE,
                resource.id(),
                List.of("cibadmin", "-M", "-X", "<primitive id=\"" + resource.id() + "\" type=\"" + type + "\"/>"));
    }

    private Change ban(String unit, Configuration now) {
        return random.nextBoolean()
                ? crmResource(Change.Kind.BAN, unit, "--ban")
                : crmResource(
                        Change.Kind.BAN,
                        unit,
                        "--ban",
                        "-N",
                        values.any(List.copyOf(now.nodes())).orElseThrow());
    }

    /** A whole group, a resource outside of groups, or a member that no server stands on; its constraints go first. */
    private Optional<Change> delete(Configuration now) {
        return resource(now, r -> true).map(resource -> {
            boolean member = !resource.group().isEmpty()
                    && now.units().get(resource.unit()).size() > 1
                    && !Additions.carriesServer(resource, now)
                    && random.nextBoolean();
            String id = member ? resource.id() : resource.unit();
            String element = member || resource.group().isEmpty() ? "primitive" : "group";
            if (!member && soundness.areSound(now)) {
                deleted.push(now.units().get(resource.unit()));
            }
            List<List<String>> commands =
                    cleared(member ? List.of(resource) : now.units().get(resource.unit()));
            commands.add(List.of("cibadmin", "-D", "-X", "<" + element + " id=\"" + id + "\"/>"));
            return new Change(Change.Kind.DELETE, id, commands);
        });
    }

    /** Takes away what moves and bans left behind, for the unit and for what was one itself before it was regrouped. */
    private static List<List<String>> cleared(List<Resource> resources) {
        return resources.stream()
                .flatMap(r -> Stream.of(r.unit(), r.id()))
                .distinct()
                .map(id -> List.of("crm_resource", "-r", id, "--clear"))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** What was deleted last comes back as it was, often while it still stops. */
    private Optional<Change> again(Configuration now) {
        if (deleted.isEmpty()) {
            return Optional.empty();
        }
        List<Resource> members = deleted.pop();
        return Additions.isPossible(members, now)
                ? Optional.of(Additions.of(Change.Kind.ADD_AGAIN, members))
                : Optional.empty();
    }

    private Change rename(Resource resource, Configuration now) {
        String name = resource.id().replaceFirst("(_v\\d+)?$", "_v" + (100 + random.nextInt(900)));
        List<Resource> renamed = now.resources().stream()
                .map(other -> other.id().equals(resource.id()) ? resource.named(name) : other)
                .toList();
        List<List<String>> commands = cleared(List.of(resource));
        commands.add(elements.replaceAll(renamed));
        return new Change(Change.Kind.RENAME, resource.id(), commands);
    }

    /** Into a group, or out of it, in one step. */
    private Optional<Change> regroup(Configuration now) {
        return resource(now, r -> !Additions.carriesServer(r, now) && !r.isDaemon())
                .flatMap(resource -> {
                    String to = resource.group().isEmpty()
                            ? values.any(now.groups()).orElse("")
                            : "";
                    if (to.equals(resource.group())) {
                        return Optional.empty();
                    }
                    List<Resource> all = new ArrayList<>(now.resources());
                    all.remove(resource);
                    all.add(resource.in(to));
                    return Optional.of(Change.typed(Change.Kind.REGROUP, resource.id(), elements.replaceAll(all)));
                });
    }
}
