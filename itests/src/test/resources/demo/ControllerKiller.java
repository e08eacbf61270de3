package demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Ends the node's controller thread with an Error. It deletes its own jar first, so that it acts only once. */
@Component(immediate = true)
@SuppressWarnings({"deprecation", "removal"}) // nothing else throws an Error in another thread
public final class ControllerKiller {
    @Activate
    public ControllerKiller() throws IOException {
        if (Files.deleteIfExists(Path.of("/var/lib/systole/deploy/controller-killer.jar"))) {
            Thread controller = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().equals("systole-controller"))
                    .findFirst()
                    .orElseThrow();
            while (controller.getState() != Thread.State.RUNNABLE || !stopIfDeciding(controller)) {
                LockSupport.parkNanos(50_000);
            }
        }
    }

    /** Elsewhere the Error could corrupt the lock of the thread's queue, and the thread would hang instead. */
    private static boolean stopIfDeciding(Thread controller) {
        controller.suspend();
        try {
            for (StackTraceElement frame : controller.getStackTrace()) {
                if (frame.getClassName().endsWith(".NodeController")) {
                    controller.stop();
                    return true;
                }
            }
            return false;
        } finally {
            controller.resume();
        }
    }
}
