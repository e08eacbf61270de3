package org.systole.core.node.validation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Order;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;

/**
 * Decides whether a validation may have failed only because another resource, such as a shared disk, is not active on
 * this node. In doubt it has. It reads this node's file system.
 */
final class MissingDependencies {
    private static final Pattern PATH = Pattern.compile("(?<![\\w./~$}-])/(?!/)[^\\s'\"`,:;=()\\[\\]<>]*[\\w-]");
    /** Stock agents that mount file systems or write files, in places that no parameter names. */
    private static final Set<String> UNPREDICTABLE =
            Set.of("CTDB", "ManageRAID", "ZFS", "anything", "docker-compose", "nfsserver", "smb-share");

    /** Stock agents, other than those for addresses, that can create a network interface or a route. */
    private static final Pattern CHANGES_NETWORK = Pattern.compile(
            "iface-.*|Route|ipsec|VirtualDomain|Xen|vmware|ManageVE|lxc|docker|podman|rkt|openstack-.*");

    /** Scripts also exit with "not installed" for a missing address or route, so the reason must tell. */
    private static final Pattern SOFTWARE =
            Pattern.compile("(?i)\\b(agent|binary|command|executable|install|installed|program)\\b");

    /** How a script's agent reports that the script itself has not run. */
    private static final Pattern UNRUNNABLE =
            Pattern.compile("/\\S+ (cannot be run:|is not executable;|is not run, because)");

    private static final Set<String> KNOWN_PROVIDERS = Set.of("heartbeat", "linbit", "pacemaker");
    /** What is in these appears when a device is activated or a daemon starts. */
    private static final List<String> RUNTIME_DIRECTORIES =
            List.of("/dev", "/proc", "/sys", "/run", "/var/run", "/var/lock");

    private static final List<String> IMAGE_STORES = List.of("/var/lib/containers/storage", "/var/lib/docker");
    private static final int MAX_LINKS = 40;

    private final Configuration configuration;
    private final Function<Primitive, Map<String, String>> parameters;
    private final Predicate<Primitive> isActive;
    private final Map<Path, Path> resolved = new HashMap<>();

    /** Both functions are about this node. */
    MissingDependencies(
            Configuration configuration,
            Function<Primitive, Map<String, String>> parameters,
            Predicate<Primitive> isActive) {
        this.configuration = configuration;
        this.parameters = parameters;
        this.isActive = isActive;
    }

    /** The inactive resources that this one may need. */
    Stream<Primitive> of(Primitive resource) {
        String values = inputs(resource);
        return Stream.concat(
                        inactiveDisks(resource).filter(disk -> mentions(values, disk)),
                        prerequisites(resource).stream().filter(isActive.negate()))
                .distinct();
    }

    private Stream<Primitive> inactiveDisks(Primitive resource) {
        return configuration.resources().stream()
                .flatMap(Resource::primitives)
                .filter(other -> !other.id().equals(resource.id()))
                .filter(other -> providedPath(other).isPresent() && !isActive.test(other));
    }

    /**
     * The inactive resource that could explain the agent's result; empty if the fault is with this node.
     *
     * @param unneeded resources that explain the result only if the reason names a path that they provide
     */
    Optional<ResourceId> explanation(Primitive resource, Status status, String reason, Predicate<Primitive> unneeded) {
        Optional<Primitive> blamed =
                inactiveDisks(resource).filter(disk -> mentions(reason, disk)).findFirst();
        if (blamed.isPresent() || UNRUNNABLE.matcher(reason).lookingAt()) {
            return blamed.map(Primitive::id);
        }
        String values = inputs(resource);
        List<Primitive> missing = of(resource).filter(unneeded.negate()).toList();
        if (missing.stream().allMatch(MissingDependencies::isPredictable)
                && (paths(reason).anyMatch(MissingDependencies::isMissingLocalFile)
                        || lacksImage(resource, reason, values, missing))) {
            return Optional.empty();
        }
        boolean lacksSoftware = status == Status.NOT_INSTALLED
                && (!resource.agentClass().equals("ocf")
                        || SOFTWARE.matcher(reason).find());
        return missing.stream()
                .filter(other -> mayProvide(other, resource, values, lacksSoftware))
                .findFirst()
                .map(Primitive::id);
    }

    /** The parameters that may name something that must exist. A mount creates its own mount point. */
    private String inputs(Primitive resource) {
        return parameters.apply(resource).entrySet().stream()
                .filter(parameter -> !isMount(resource) || !parameter.getKey().equals("directory"))
                .map(Map.Entry::getValue)
                .collect(Collectors.joining(" "));
    }

    /**
     * Whether the dependency may provide what the resource lacks. An address lacks only its network, and a mount only
     * its source. Any other resource may lack anything.
     */
    private boolean mayProvide(Primitive dependency, Primitive resource, String values, boolean lacksSoftware) {
        if (!isPredictable(dependency)) {
            return true;
        }
        boolean isAddress = ReservedAddresses.isAddressAgent(dependency.agent());
        if (ReservedAddresses.isAddressAgent(resource.agent())) {
            // Without nic, an address needs its subnet, which an earlier address with its own prefix can add.
            return isAddress
                    ? !isSet(resource, "nic") && (isSet(dependency, "nic") || isSet(dependency, "cidr_netmask"))
                    : CHANGES_NETWORK.matcher(dependency.type()).matches();
        }
        if (isMount(resource)) {
            return providedPath(dependency).isPresent() ? mentions(values, dependency) : !isAddress;
        }
        return !isAddress || !lacksSoftware;
    }

    static boolean isMount(Primitive primitive) {
        return primitive.type().startsWith("Filesystem");
    }

    private boolean isSet(Primitive primitive, String parameter) {
        return !parameters.apply(primitive).getOrDefault(parameter, "").isBlank();
    }

    /** A disk that the container does not use as a volume may hold the images. */
    private boolean lacksImage(Primitive resource, String reason, String values, List<Primitive> missing) {
        String image = parameters.apply(resource).getOrDefault("image", "");
        return !image.isEmpty()
                && !image.startsWith("/")
                && reason.contains(image)
                && missing.stream()
                        .filter(other -> providedPath(other).isPresent())
                        .allMatch(disk -> mentions(values, disk) && !mentions(String.join(" ", IMAGE_STORES), disk));
    }

    private static boolean isPredictable(Primitive primitive) {
        return isMount(primitive)
                || (KNOWN_PROVIDERS.contains(primitive.provider()) && !UNPREDICTABLE.contains(primitive.type()));
    }

    /** The mount point or the symbolic link that appears when the resource starts. */
    private Optional<Path> providedPath(Primitive primitive) {
        boolean mounts = isMount(primitive);
        return mounts || primitive.type().equals("symlink")
                ? path(parameters.apply(primitive).getOrDefault(mounts ? "directory" : "link", ""))
                : Optional.empty();
    }

    /** Whether the text names something that the resource provides, directly or through symbolic links. */
    private boolean mentions(String text, Primitive disk) {
        Path root = providedPath(disk).orElseThrow();
        if (Pattern.compile(Pattern.quote(root.toString()) + "(?![\\w-])")
                .matcher(text)
                .find()) {
            return true;
        }
        Path target = resolved.computeIfAbsent(root, MissingDependencies::resolve);
        return paths(text)
                .anyMatch(path -> resolved.computeIfAbsent(path, MissingDependencies::resolve)
                        .startsWith(target));
    }

    /** Without an existing top-level directory, the text may be part of a URL or a path on another machine. */
    private static boolean isMissingLocalFile(Path path) {
        Path target = resolve(path);
        return path.getNameCount() > 1
                && Files.isDirectory(path.getRoot().resolve(path.getName(0)))
                && Files.notExists(path, LinkOption.NOFOLLOW_LINKS)
                && RUNTIME_DIRECTORIES.stream().noneMatch(target::startsWith);
    }

    /** Follows symbolic links, also those whose target does not exist. */
    private static Path resolve(Path path) {
        Path result = path;
        Path prefix = result;
        int links = 0;
        while (prefix != null && links < MAX_LINKS) {
            Optional<Path> target = linkTarget(prefix);
            if (target.isPresent()) {
                result = target.get().resolve(prefix.relativize(result)).normalize();
                links++;
            }
            prefix = target.isPresent() ? result : prefix.getParent();
        }
        return result;
    }

    private static Optional<Path> linkTarget(Path link) {
        try {
            return Files.isSymbolicLink(link)
                    ? Optional.of(link.getParent().toRealPath().resolve(Files.readSymbolicLink(link)))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // it was removed meanwhile
        }
    }

    private static Stream<Path> paths(String text) {
        return PATH.matcher(text).results().map(MatchResult::group).flatMap(found -> path(found).stream());
    }

    private static Optional<Path> path(String text) {
        try {
            return Optional.of(Path.of(text).normalize()).filter(Path::isAbsolute);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** What starts before the resource or is placed before it, directly or indirectly. The nearest come first. */
    private Set<Primitive> prerequisites(Primitive resource) {
        Map<ResourceId, List<ResourceId>> constraints = new HashMap<>();
        configuration.colocations().stream()
                .filter(colocation -> colocation.score() > 0)
                .forEach(colocation -> constraints
                        .computeIfAbsent(colocation.dependent(), id -> new ArrayList<>())
                        .add(colocation.primary()));
        configuration.orders().stream()
                .filter(order -> order.kind() != Order.Kind.SERIALIZE)
                .forEach(order -> constraints
                        .computeIfAbsent(order.then(), id -> new ArrayList<>())
                        .addAll(order.first()));
        Set<Primitive> found = new LinkedHashSet<>();
        Deque<Primitive> queue = new ArrayDeque<>(List.of(resource));
        while (!queue.isEmpty()) {
            direct(queue.remove(), constraints)
                    .flatMap(Resource::primitives)
                    .filter(other -> !other.id().equals(resource.id()) && found.add(other))
                    .forEach(queue::add);
        }
        return found;
    }

    private Stream<Resource> direct(Resource resource, Map<ResourceId, List<ResourceId>> constraints) {
        Stream<Resource> constrained = constraints.getOrDefault(resource.id(), List.of()).stream()
                .flatMap(id -> configuration.resource(id).stream());
        Stream<Resource> inherited = resource.parent().flatMap(configuration::resource).stream()
                .flatMap(parent -> Stream.concat(
                        parent.members().stream()
                                .takeWhile(member -> !member.id().equals(resource.id())),
                        direct(parent, constraints)));
        return Stream.concat(constrained, inherited);
    }
}
