package org.systole.launcher.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;
import org.systole.boot.NodePlugins.Origin;

/**
 * A file that contains a bundle, or {@linkplain SettingsFile settings}.
 *
 * @param symbolicName one bundle of a name is active at a time
 * @param sha256 empty for a shipped file, whose checksum is computed only on demand
 */
record PlugInFile(Path path, Stamp stamp, Origin origin, String symbolicName, Version version, String sha256) {
    /** Why a file cannot be deployed; the message begins with a verb: "is not a jar file: ...". */
    static final class NotABundle extends Exception {
        private static final long serialVersionUID = 1L;

        NotABundle(String message) {
            super(message);
        }
    }

    /** Reads the manifest. */
    static PlugInFile read(Path path, Stamp stamp, Origin origin) throws NotABundle {
        if (!Files.isRegularFile(path)) {
            throw new NotABundle("is not a regular file"); // opening a named pipe would block
        }
        try (JarFile jar = new JarFile(path.toFile(), false)) {
            Attributes headers = Optional.ofNullable(jar.getManifest())
                    .map(Manifest::getMainAttributes)
                    .orElseGet(Attributes::new);
            String name = headers.getValue(Constants.BUNDLE_SYMBOLICNAME);
            if (name == null) {
                PlainJarIdentity plain = PlainJarIdentity.of(jar, headers);
                return new PlugInFile(path, stamp, origin, plain.symbolicName(), plain.version(), Checksums.of(path));
            }
            if (headers.getValue(Constants.FRAGMENT_HOST) != null) {
                throw new NotABundle("is a fragment bundle, which a node does not attach; embed its files in the host");
            }
            return new PlugInFile(
                    path,
                    stamp,
                    origin,
                    name.split(";", -1)[0].strip(),
                    Version.parseVersion(headers.getValue(Constants.BUNDLE_VERSION)),
                    origin == Origin.SHIPPED ? "" : Checksums.of(path));
        } catch (IOException e) {
            throw new NotABundle("is not a jar file: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw new NotABundle("has an invalid Bundle-Version: " + e.getMessage());
        }
    }

    /** The end of the path, which is how an operator knows the file. */
    String shortName() {
        return shortName(path, origin);
    }

    static String shortName(Path path, Origin origin) {
        return (origin == Origin.CLUSTER ? "var/" : "") + path.getParent().getFileName() + "/" + path.getFileName();
    }

    /** The same content in another place. */
    PlugInFile at(Path other) {
        return new PlugInFile(other, stamp, origin, symbolicName, version, sha256);
    }

    String nameAndVersion() {
        return SettingsFile.is(this) ? SettingsJar.pid(path) + SettingsFile.SUFFIX : symbolicName + " " + version;
    }

    /** The subject of a problem: {@code deploy/a.jar (org.example.a 1.0.0)}. */
    String label() {
        return SettingsFile.is(this) ? shortName() : shortName() + " (" + nameAndVersion() + ")";
    }
}
