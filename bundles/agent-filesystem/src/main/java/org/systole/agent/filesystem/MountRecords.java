package org.systole.agent.filesystem;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.linux.Mount;
import org.systole.api.linux.MountTable;
import org.systole.support.AtomicFile;
import org.systole.support.AtomicFile.Durability;

/**
 * Remembers which mount each resource has had since the machine booted. Its parameters do not always tell later: a link
 * may lead to another disk, the origin of a bind mount may be gone, a mount helper may rewrite the name.
 *
 * @param directory one that is emptied when the machine boots
 */
record MountRecords(Path directory) {
    private static final Logger log = LoggerFactory.getLogger(MountRecords.class);

    /**
     * A mount of a resource.
     *
     * @param mount without its options
     * @param exclusive see {@link Source#isExclusive}
     */
    record Recorded(Mount mount, boolean exclusive) {
        /** The mount as it is now; empty if it is gone. The kernel reuses mount ids, so more is compared. */
        Optional<Mount> in(MountTable table) {
            return table.mounts().stream()
                    .filter(now -> identity(now).equals(mount))
                    .findFirst();
        }
    }

    private static Mount identity(Mount m) {
        return new Mount(m.id(), 0, m.device(), m.root(), m.point(), m.fsType(), m.source(), List.of(), List.of());
    }

    /** Returns whether the record is stored. */
    boolean keep(Settings settings, Source source, Mount mount) {
        if (recall(settings).equals(Optional.of(new Recorded(identity(mount), source.isExclusive())))) {
            return true;
        }
        Properties values = new Properties();
        values.setProperty("parameter.device", settings.device());
        values.setProperty("parameter.directory", settings.directory());
        values.setProperty("parameter.subvolume", settings.subvolume());
        values.setProperty("exclusive", Boolean.toString(source.isExclusive()));
        values.setProperty("read-only", Boolean.toString(mount.readOnly()));
        values.setProperty("id", Integer.toString(mount.id()));
        values.setProperty("device", mount.device());
        values.setProperty("root", mount.root());
        values.setProperty("point", mount.point());
        values.setProperty("type", mount.fsType());
        values.setProperty("source", mount.source());
        Path draft = Path.of(file(settings) + "~");
        try {
            Files.createDirectories(directory);
            ByteArrayOutputStream content = new ByteArrayOutputStream();
            values.store(content, null);
            AtomicFile.write(file(settings), draft, content.toByteArray(), Durability.NONE);
            return true;
        } catch (IOException e) {
            warn("written", settings, e);
            return false;
        }
    }

    /** The record, if it was made with the same parameters, as far as they are given. */
    Optional<Recorded> recall(Settings settings) {
        return read(settings, MountRecords::parse);
    }

    /** Whether the mount was already read-only when it was recorded. */
    boolean wasReadOnly(Settings settings) {
        return read(settings, values -> Boolean.parseBoolean(values.getProperty("read-only")))
                .orElse(false);
    }

    private <T> Optional<T> read(Settings settings, Function<Properties, T> parser) {
        Properties values = new Properties();
        try (InputStream in = Files.newInputStream(file(settings))) {
            values.load(in);
            return matches(settings, values) ? Optional.of(parser.apply(values)) : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            warn("read", settings, e);
            return Optional.empty();
        }
    }

    /** Whether any resource has recorded this mount. */
    boolean hasOwner(Mount mount) {
        return hasOwner(mount, file -> true);
    }

    boolean hasOtherOwner(Mount mount, Settings settings) {
        return hasOwner(mount, file -> !file.equals(file(settings)));
    }

    private boolean hasOwner(Mount mount, Predicate<Path> counts) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*[!~]")) {
            for (Path file : files) {
                Properties values = new Properties();
                values.load(new ByteArrayInputStream(Files.readAllBytes(file)));
                if (counts.test(file) && parse(values).mount().equals(identity(mount))) {
                    return true;
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            log.debug("Cannot read all mount records: {}", e.toString());
        }
        return false;
    }

    void forget(Settings settings) {
        try {
            if (recall(settings).isPresent()) {
                Files.deleteIfExists(file(settings));
            }
        } catch (IOException e) {
            warn("removed", settings, e);
        }
    }

    private static boolean matches(Settings settings, Properties values) {
        return (settings.hasDevice() || settings.hasDirectory())
                && (!settings.hasDevice() || settings.device().equals(values.getProperty("parameter.device")))
                && (!settings.hasDirectory() || settings.directory().equals(values.getProperty("parameter.directory")))
                && settings.subvolume().equals(values.getProperty("parameter.subvolume"));
    }

    private static Recorded parse(Properties values) {
        Mount mount = new Mount(
                Integer.parseInt(values.getProperty("id", "")),
                0,
                values.getProperty("device", ""),
                values.getProperty("root", ""),
                values.getProperty("point", ""),
                values.getProperty("type", ""),
                values.getProperty("source", ""),
                List.of(),
                List.of());
        return new Recorded(mount, Boolean.parseBoolean(values.getProperty("exclusive")));
    }

    private Path file(Settings settings) {
        return directory.resolve((settings.request().node() + "-" + settings.resource()).replaceAll("[^\\w.:-]", "_"));
    }

    private static void warn(String what, Settings settings, Exception e) {
        log.warn("SY-1520 The mount record of {} cannot be {}: {}", settings.resource(), what, e.toString());
    }
}
