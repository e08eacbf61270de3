package org.systole.agent.pvfs2;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.pvfs2.support.Pvfs2Configuration;
import org.systole.pvfs2.support.Pvfs2Programs;
import org.systole.support.Booleans;

/** The parameters of one resource; empty where the configuration is silent. */
record Settings(
        String resource,
        String node,
        String fsconfig,
        String serverconfig,
        String alias,
        String port,
        String ip,
        String pidfile,
        String fsname,
        String serverPath,
        String checkPath,
        String createStorage,
        String storageMount,
        String metadataMount,
        String storageFree,
        SortedMap<String, String> relativePaths) {

    static final List<Parameter> PARAMETERS = List.of(
            Parameter.required("fsconfig", "absolute path of the file system's configuration file"),
            Parameter.optional(
                    "alias",
                    "",
                    "the Alias of this server in fsconfig (PVFS2 2.7 and later); this or serverconfig is"
                            + " required"),
            Parameter.optional(
                    "serverconfig",
                    "",
                    "absolute path of the server's own configuration file (up to PVFS2 2.6); instead of alias"),
            Parameter.optional("port", "", "TCP port, which must match fsconfig; by default from fsconfig"),
            Parameter.optional(
                    "ip",
                    "",
                    "address or host name of the server, which must match fsconfig and be on the node before"
                            + " the server starts; by default from fsconfig"),
            Parameter.optional(
                    "pidfile",
                    "",
                    "absolute path of the server's PID file, on which the agent never relies; by default below"
                            + " /run"),
            Parameter.optional(
                    "fsname", "", "name of the file system that the check queries; by default from fsconfig"),
            Parameter.optional(
                    "server_path",
                    "",
                    "the server program; by default pvfs2-server in /usr/local/sbin, /usr/sbin or the PATH"),
            Parameter.optional(
                    "check_path",
                    "",
                    "the check program; by default pvfs2-check-server in /usr/local/bin, /usr/bin or the PATH"),
            Parameter.optional(
                    "create_storage",
                    "no",
                    "yes: create the storage space at the first start, if its disk is mounted and empty"),
            Parameter.optional(
                    "storage_mount",
                    "",
                    "mount point of the file system that must contain the storage space; by default any except"
                            + " system file systems such as / or /var"),
            Parameter.optional(
                    "metadata_mount",
                    "",
                    "mount point of a separate file system for the metadata; by default storage_mount"),
            Parameter.optional(
                    "storage_free",
                    "5",
                    "the monitor reports degraded when less than this percentage of the storage's file system"
                            + " is free above the reserve; 0 disables the warning"),
            Parameter.optional("fsconfig_version", "", "no effect; systole pvfs2 apply of release 0.3.0 has set it"));

    static Settings of(Request request) {
        SortedMap<String, String> relativePaths = new TreeMap<>(request.parameters());
        relativePaths
                .entrySet()
                .removeIf(parameter -> !Pvfs2Configuration.isRelativePath(parameter.getKey(), parameter.getValue()));
        return new Settings(
                request.resource().value(),
                request.node().value(),
                request.parameter("fsconfig"),
                request.parameter("serverconfig"),
                request.parameter("alias"),
                request.parameter("port"),
                request.parameter("ip"),
                request.parameter("pidfile"),
                request.parameter("fsname"),
                request.parameter("server_path"),
                request.parameter("check_path"),
                initializes(request) ? "yes" : request.parameter("create_storage"),
                normal(request.parameter("storage_mount")),
                normal(request.parameter("metadata_mount")),
                request.parameter("storage_free"),
                relativePaths);
    }

    static boolean initializes(Request request) {
        return Booleans.isTrue(request.meta().getOrDefault("pvfs2_initialize", ""));
    }

    private static String normal(String path) {
        return path.length() > 1 ? path.replaceAll("/+", "/").replaceAll("/$", "") : path;
    }

    /**
     * One value that cannot be right, whatever the state of the machine.
     *
     * @param meant what was meant in all likelihood; empty if nobody can tell
     */
    private record Wrong(String parameter, String meant, Result refusal) {}

    /** The paths a running server is recognised by. */
    private static final List<String> NAMING = List.of("fsconfig", "serverconfig", "server_path");

    /** What is wrong with the parameters as such, whatever the state of the machine. */
    Optional<Result> problem() {
        return alias.isEmpty() == serverconfig.isEmpty() ? unclear() : wrong().map(Wrong::refusal);
    }

    /**
     * The settings to look for a server with, or to end it: what runs was started without the value that makes no
     * sense, so that is no reason to leave it running.
     */
    static Settings lookingFor(Request request) {
        Settings settings = of(request);
        Optional<Wrong> wrong = settings.wrong();
        if (wrong.isEmpty()) {
            return settings;
        }
        Map<String, String> others = new TreeMap<>(request.parameters());
        others.put(wrong.get().parameter(), wrong.get().meant());
        return lookingFor(request.with(others));
    }

    /** Why nobody can tell which server is meant; one that is named twice is looked for under both names. */
    Optional<Result> unnamed() {
        return alias.isEmpty() && serverconfig.isEmpty() ? unclear() : Optional.empty();
    }

    private Optional<Result> unclear() {
        return Optional.of(new Result(
                alias.isEmpty() ? Status.NOT_CONFIGURED : Status.INVALID_PARAMETER,
                "set either alias (PVFS2 2.7 and later) or serverconfig (up to 2.6) for " + resource
                        + (alias.isEmpty()
                                ? "; neither is set"
                                : ", not both (alias=" + alias + ", serverconfig=" + serverconfig + ")")));
    }

    private Optional<Wrong> wrong() {
        return relativePath().or(this::wrongPort).or(this::wrongSwitch).or(this::wrongPercentage);
    }

    private Optional<Wrong> relativePath() {
        return relativePaths.entrySet().stream().findFirst().map(path -> relative(path.getKey(), path.getValue()));
    }

    private Wrong relative(String parameter, String path) {
        String absolute = ("/" + path).replaceAll("/+", "/");
        return wrong(
                parameter,
                path,
                NAMING.contains(parameter) ? absolute : "",
                "is a relative path, which is not supported; specify " + absolute + " if that is intended");
    }

    private Optional<Wrong> wrongPort() {
        boolean right = port.isEmpty()
                || port.matches("[0-9]{1,5}") && Integer.parseInt(port) >= 1 && Integer.parseInt(port) <= 65535;
        return right ? Optional.empty() : Optional.of(wrong("port", port, "", "is not a valid port; use 1 to 65535"));
    }

    private Optional<Wrong> wrongSwitch() {
        return Booleans.isInvalid(createStorage)
                ? Optional.of(wrong("create_storage", createStorage, "", "is invalid; use yes or no"))
                : Optional.empty();
    }

    private Optional<Wrong> wrongPercentage() {
        return storageFree.isEmpty() || storageFree.matches("[0-9]{1,2}")
                ? Optional.empty()
                : Optional.of(wrong("storage_free", storageFree, "", "is not a valid percentage; use 0 to 99"));
    }

    /** How much of the storage's file system should be free, in percent. */
    int freePercentage() {
        return storageFree.isEmpty() ? 5 : Integer.parseInt(storageFree);
    }

    private Wrong wrong(String parameter, String value, String meant, String why) {
        return new Wrong(
                parameter,
                meant,
                new Result(Status.INVALID_PARAMETER, parameter + "=" + value + " of " + resource + " " + why));
    }

    boolean mayCreateStorage() {
        return Booleans.isTrue(createStorage);
    }

    /** The pid file that was asked for, or one below /run that no other server has. */
    String pidFile() {
        if (!pidfile.isEmpty()) {
            return pidfile;
        }
        String name = alias.isEmpty() ? serverconfig.substring(serverconfig.lastIndexOf('/') + 1) : alias;
        return "/run/pvfs2-server-" + name.replaceAll("[^A-Za-z0-9_.-]", "_") + ".pid";
    }

    /** The file name of the server program. */
    String serverName() {
        return serverPath.isEmpty() ? Pvfs2Programs.SERVER : serverPath.substring(serverPath.lastIndexOf('/') + 1);
    }

    /** How messages call this server. */
    String name() {
        return alias.isEmpty() ? "server of " + serverconfig : "server " + alias;
    }
}
