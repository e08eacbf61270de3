package demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Ends the node's controller thread with an Error. It deletes its own jar first, so that it acts only once. */
@Component(immediate = true)
public final class ControllerKiller {
    @Activate
    @SuppressWarnings("deprecation") // nothing else throws an Error in another thread
    public ControllerKiller() throws IOException {
        if (Files.deleteIfExists(Path.of("/var/lib/systole/deploy/controller-killer.jar"))) {
            Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().equals("systole-controller"))
                    .forEach(Thread::stop);
        }
    }
}
