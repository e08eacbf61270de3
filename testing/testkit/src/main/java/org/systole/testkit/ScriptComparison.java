package org.systole.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.systole.api.agent.ResourceAgent.Result;

/** Takes a built-in agent or an {@link InstalledScript} through the same operations, so that they can be compared. */
public final class ScriptComparison {
    private ScriptComparison() {}

    /**
     * Runs operations and describes each as {@code OPERATION=EXIT_CODE[STATE]}.
     *
     * @param operations {@code probe}, {@code start}, {@code monitor} and {@code stop}, separated by spaces;
     *     {@code monitor10} and {@code monitor20} have that check level
     * @param state what the kernel shows; asked after each operation
     */
    public static String trace(AgentCalls calls, String operations, Callable<String> state) throws Exception {
        List<String> trace = new ArrayList<>();
        for (String operation : operations.split(" ", -1)) {
            Result result = switch (operation) {
                case "probe" -> calls.probe();
                case "start" -> calls.start();
                case "monitor" -> calls.monitor();
                case "monitor10" -> calls.monitor(10);
                case "monitor20" -> calls.monitor(20);
                case "stop" -> calls.stop();
                default -> throw new IllegalArgumentException("unknown operation " + operation);
            };
            trace.add(operation + "=" + result.status().code() + "[" + state.call() + "]");
        }
        return String.join(" ", trace);
    }

    /** The calls with more settings: {@code NAME=VALUE} for a parameter, {@code @NAME=VALUE} for a meta attribute. */
    public static AgentCalls configured(AgentCalls calls, String settings) {
        AgentCalls result = calls;
        for (String setting : settings.split(" +", -1)) {
            String[] parts = setting.split("=", 2);
            if (parts.length == 2) {
                result = setting.startsWith("@")
                        ? result.withMeta(parts[0].substring(1), parts[1])
                        : result.with(parts[0], parts[1]);
            }
        }
        return result;
    }

    /**
     * Requires equal traces, or exactly the intended difference.
     *
     * @param intended the trace of the built-in agent where it is meant to differ; empty where it is not
     */
    public static void compare(String builtIn, String script, String intended) {
        if (intended.isEmpty()) {
            assertThat(builtIn)
                    .as("the built-in agent, compared with the script")
                    .isEqualTo(script);
        } else {
            assertThat(builtIn).isEqualTo(intended);
            assertThat(script).as("a difference that no longer exists").isNotEqualTo(builtIn);
        }
    }
}
