package org.systole.agent.pvfs2;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.linux.ProcessId;
import org.systole.api.process.Bounded;

/** Reads the configuration files a resource names, and holds them against its parameters. */
final class ConfigReader {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigReader.class);
    private static final Duration READ_LIMIT = Duration.ofSeconds(3);

    private ConfigReader() {}

    /** The file system's configuration as it is now. */
    static Checked<FsConfig> current(Settings settings) throws InterruptedException {
        return load("fsconfig", settings.fsconfig());
    }

    /** The version that this process has read, if that is known. */
    static Optional<FsConfig> loadedBy(ProcessId server, Settings settings) throws InterruptedException {
        return Bounded.run(READ_LIMIT, () -> new LoadedConfiguration(settings).of(server))
                .flatMap(loaded -> loaded);
    }

    /** What a server can be started with: the files, and parameters that agree with them. */
    static Checked<ServerConfig> read(Settings settings, Checked<FsConfig> file) throws InterruptedException {
        if (!file.isRefused()) {
            file.value()
                    .warnings()
                    .forEach(warning -> LOG.warn(
                            "SY-2180 The configuration of {} is read only in part. {}", settings.resource(), warning));
        }
        Checked<ServerConfig> found = find(settings, file);
        return found.isRefused() ? found : agreeing(settings, found.value());
    }

    /** What the files say, whether or not another parameter disagrees: enough to find and to ask what runs. */
    static Checked<ServerConfig> find(Settings settings, Checked<FsConfig> file) throws InterruptedException {
        if (file.isRefused()) {
            return file.asRefusal();
        }
        FsConfig config = file.value();
        if (!settings.alias().isEmpty()) {
            return byAlias(settings, config);
        }
        Checked<FsConfig> own = load("serverconfig", settings.serverconfig());
        if (own.isRefused()) {
            return own.asRefusal();
        }
        return config.serverOf(own.value())
                .map(Checked::of)
                .orElseGet(() -> Checked.refused(
                        Status.NOT_CONFIGURED,
                        "serverconfig=" + settings.serverconfig() + " has no StorageSpace, or its HostID is none of the"
                                + " addresses in " + settings.fsconfig() + ": "
                                + config.aliases().values()
                                + "; make them match"));
    }

    private static Checked<ServerConfig> byAlias(Settings settings, FsConfig config) {
        if (!config.aliases().containsKey(settings.alias())) {
            return Checked.refused(
                    Status.NOT_CONFIGURED,
                    "alias=" + settings.alias() + " is not in " + settings.fsconfig() + ", which has "
                            + (config.aliases().isEmpty()
                                    ? "none"
                                    : String.join(", ", config.aliases().keySet()))
                            + "; use one of those");
        }
        return config.server(settings.alias())
                .map(Checked::of)
                .orElseGet(() -> Checked.refused(
                        Status.NOT_CONFIGURED,
                        "alias " + settings.alias() + " has no tcp:// address with a port, or no storage space, in "
                                + settings.fsconfig() + "; add it there"));
    }

    private static Checked<ServerConfig> agreeing(Settings settings, ServerConfig server) {
        if (!settings.port().isEmpty() && Integer.parseInt(settings.port()) != server.port()) {
            return Checked.refused(
                    Status.INVALID_PARAMETER,
                    "port=" + settings.port() + " of " + settings.resource() + ", but " + settings.fsconfig()
                            + " has tcp://" + server.host() + ":" + server.port() + " for " + server.alias()
                            + "; make them match");
        }
        for (String directory : java.util.List.of(server.data(), server.metadata())) {
            if (!directory.startsWith("/")) {
                return Checked.refused(
                        Status.NOT_CONFIGURED,
                        "storage space " + directory + " of " + server.alias() + " in " + settings.fsconfig()
                                + " is a relative path; specify an absolute path");
            }
        }
        return Checked.of(server);
    }

    static Checked<FsConfig> load(String parameter, String path) throws InterruptedException {
        return Bounded.run(READ_LIMIT, () -> content(parameter, path))
                .orElseGet(() -> Checked.refused(
                        Status.GENERIC_ERROR,
                        parameter + "=" + path + " cannot be read within " + READ_LIMIT.toMillis()
                                + " ms; is it on a file system that does not respond?"));
    }

    private static Checked<FsConfig> content(String parameter, String path) {
        try {
            return Checked.of(FsConfig.read(path));
        } catch (IOException e) {
            return Checked.refused(
                    Status.NOT_INSTALLED,
                    parameter + " cannot be read on this node: " + e.getMessage() + "; put the file there");
        }
    }
}
