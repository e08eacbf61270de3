package org.systole.agent.filesystem;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.linux.MountTable;

/** The directory of a resource as the kernel names it: every link in it followed. */
final class MountPoint {
    private static final Duration LIMIT = Duration.ofSeconds(4);

    static final String OTHER_FILE = "another file has that name: move it away, or correct directory";

    private MountPoint() {}

    /**
     * Follows the links; where something is mounted at the very name nothing is looked at, since it may not answer.
     *
     * @return refused only when a file system on the way does not answer; a directory that is not there is taken
     * literally
     */
    static Checked<String> of(Call call, MountTable table) throws InterruptedException {
        String directory = call.settings().directory();
        if (table.at(directory).isPresent()) {
            return Checked.of(directory);
        }
        return call.accesses()
                .run(call.deadline().within(LIMIT).left(), () -> Checked.of(real(directory)))
                .orElseGet(() -> Checked.refused(
                        Status.GENERIC_ERROR,
                        "directory=" + directory + " of " + call.settings().resource() + " does not respond within "
                                + LIMIT.toMillis() + " ms; check the file system it is on"));
    }

    /** Whether something other than a directory has the name; false if its file system does not respond. */
    static boolean isOtherFile(Call call, String point) throws InterruptedException {
        Path path = Path.of(point);
        return call.accesses()
                .run(
                        call.deadline().within(LIMIT).left(),
                        () -> Files.exists(path, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(path))
                .orElse(false);
    }

    static Result notADirectory(Call call, String remedy) {
        Settings settings = call.settings();
        return call.steps()
                .end(
                        Status.NOT_INSTALLED,
                        "directory=" + settings.directory() + " of " + settings.resource()
                                + " is not a directory on this node; " + remedy);
    }

    private static String real(String directory) {
        try {
            return Path.of(directory).toRealPath().toString();
        } catch (IOException e) {
            return directory;
        }
    }
}
