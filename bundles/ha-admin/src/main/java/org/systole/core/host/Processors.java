package org.systole.core.host;

import java.nio.file.Path;
import org.systole.api.linux.KernelFile;

/** The processors of this machine, whoever uses them. */
public interface Processors {
    int count();

    /** How many threads of all processes run or would like to, at this moment. */
    int wanted();

    /** Whether a thread is waiting for a processor at this moment. */
    default boolean isBusy() {
        return wanted() > count();
    }

    /** Those of this machine; where the kernel does not tell, nobody wants them. */
    static Processors local() {
        return new Processors() {
            @Override
            public int count() {
                return Runtime.getRuntime().availableProcessors();
            }

            @Override
            public int wanted() {
                return KernelFile.text(Path.of("/proc/loadavg"))
                        .map(Processors::wanted)
                        .orElse(0);
            }
        };
    }

    /** Out of {@code loadavg} in proc(5), without the thread that reads it. */
    static int wanted(String loadavg) {
        String[] fields = loadavg.strip().split("[ /]");
        return fields.length > 3 && fields[3].matches("[0-9]{1,7}") ? Math.max(0, Integer.parseInt(fields[3]) - 1) : 0;
    }
}
