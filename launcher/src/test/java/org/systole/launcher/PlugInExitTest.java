package org.systole.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PlugInExitTest {
    private static final StackTraceElement PLUG_IN = new StackTraceElement("demo.Bad", "start", "Bad.java", 7);

    private static StackTraceElement jdk(String type, String method) {
        return new StackTraceElement(null, "java.base", null, "java.lang." + type, method, null, 1);
    }

    @Test
    void namesTheCallerOfExit() {
        StackTraceElement[] stack = {jdk("Shutdown", "exit"), jdk("Runtime", "exit"), jdk("System", "exit"), PLUG_IN};

        assertThat(PlugInExit.caller(List.<StackTraceElement[]>of(stack))).contains(PLUG_IN);
    }

    @Test
    void blamesNoPlugInForASignal() {
        StackTraceElement[] signal = {jdk("Shutdown", "exit"), jdk("Terminator$1", "handle")};

        assertThat(PlugInExit.caller(List.of(signal, new StackTraceElement[] {PLUG_IN})))
                .isEmpty();
    }
}
