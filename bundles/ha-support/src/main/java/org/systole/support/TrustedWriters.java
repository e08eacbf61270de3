package org.systole.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Who may be able to modify code that a node runs: root, the user of this process, and the named users.
 *
 * @param users further trusted owners
 * @param ownGroups whether the group {@code root}, and a group named after the user of this process, may write
 */
public record TrustedWriters(Set<String> users, boolean ownGroups) {
    public static final TrustedWriters NODE = new TrustedWriters(Set.of(), true);

    /** Trusts no group. */
    public static final TrustedWriters OWNER_ONLY = new TrustedWriters(Set.of(), false);

    private static final int GROUP_WRITE = 0b010_000;
    private static final int OTHERS_WRITE = 0b010;
    private static final Path SELF = Path.of("/proc/self");

    public TrustedWriters {
        users = Set.copyOf(users);
    }

    /**
     * Checks a file and its directory; for a symbolic link, also the directory of its target.
     *
     * @return who else can modify or replace the file, and the remedy; empty if no one can
     */
    public Optional<String> violation(Path file) throws IOException {
        Path real = file.toRealPath();
        Optional<String> violation = check(real, "it");
        if (violation.isEmpty()) {
            violation = check(real.getParent(), "its directory");
        }
        return violation.isEmpty() && Files.isSymbolicLink(file)
                ? check(file.toAbsolutePath().getParent(), "its directory")
                : violation;
    }

    /** Checks only the file or directory itself. */
    public Optional<String> violationOfEntry(Path path) throws IOException {
        return check(path, "it");
    }

    private Optional<String> check(Path path, String subject) throws IOException {
        String self = System.getProperty("user.name");
        return otherWriter(path, self)
                .map(who -> who + " can modify " + subject + "; if you trust the content, run as root: chown "
                        + CommandLines.join(List.of(self, path)) + " && chmod go-w " + CommandLines.quote(path));
    }

    /** Looks names up only if the numbers do not decide, because that can involve a directory server. */
    private Optional<String> otherWriter(Path path, String self) throws IOException {
        Map<String, Object> attributes = Files.readAttributes(path, "unix:mode,uid,gid");
        int mode = (Integer) attributes.get("mode");
        if ((mode & OTHERS_WRITE) != 0) {
            return Optional.of("everybody");
        }
        if ((mode & GROUP_WRITE) != 0 && !(ownGroups && attributes.get("gid").equals(0))) {
            String group = ((GroupPrincipal) Files.getAttribute(path, "posix:group")).getName();
            if (!ownGroups || !group.equals(self)) {
                return Optional.of("the group " + group);
            }
        }
        Object uid = attributes.get("uid");
        return uid.equals(0) || uid.equals(Files.getAttribute(SELF, "unix:uid"))
                ? Optional.empty()
                : Optional.of(Files.getOwner(path).getName())
                        .filter(owner -> !owner.equals(self) && !users.contains(owner))
                        .map(owner -> "the user " + owner);
    }
}
