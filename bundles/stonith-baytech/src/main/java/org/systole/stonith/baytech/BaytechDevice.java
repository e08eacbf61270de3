package org.systole.stonith.baytech;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.strip.Given;
import org.systole.strip.terminal.Login;

/**
 * One device as its parameters describe it, checked.
 *
 * @param strip the strip behind a module, by the number or the name its menu shows; empty where there is one only, or
 *     where plugs are written {@code strip:outlet}
 */
record BaytechDevice(Login login, String strip, Duration loginTimeout, Duration powerTimeout, Duration powerWait) {
    static final List<Parameter> PARAMETERS = Stream.of(
                    List.of(
                            Parameter.optional("ip", "", "address or host name (alias: ipaddr); required"),
                            Parameter.optional("ipaddr", "", "older name of ip")),
                    Login.PARAMETERS,
                    List.of(
                            Parameter.optional(
                                    "strip",
                                    "",
                                    "the PDU behind a module, by its number or a part of its name in the module's menu; needed"
                                            + " if there are several, unless plugs are written as strip:outlet"),
                            Parameter.optional(
                                    "plug",
                                    "",
                                    "outlets to use if the configuration maps none to the node: 3, or 2:3, or a"
                                            + " name; separated by commas (alias: port)"),
                            Parameter.optional("port", "", "older name of plug"),
                            Parameter.optional("login_timeout", "15", "seconds to wait for the power strip's prompt"),
                            Parameter.optional(
                                    "delay",
                                    "",
                                    "seconds to wait before each power-off, in addition to the timeout; by default 0"),
                            Parameter.optional("power_timeout", "20", "seconds to wait for an outlet to change state"),
                            Parameter.optional(
                                    "power_wait",
                                    "0",
                                    "seconds to wait after a command before reading the outlet state")))
            .flatMap(List::stream)
            .toList();

    /**
     * Reads and checks.
     *
     * @throws IllegalArgumentException naming the parameter that is wrong, never the value of a secret one
     */
    static BaytechDevice of(Map<String, String> parameters) {
        Given given = new Given(parameters);
        String address = given.first("ip", "ipaddr");
        if (address.isEmpty()) {
            throw new IllegalArgumentException("parameter ip is not set; specify the address of the device");
        }
        return new BaytechDevice(
                Login.of(address, given),
                given.first("strip"),
                given.seconds("login_timeout", 15),
                given.seconds("power_timeout", 20),
                given.seconds("power_wait", 0));
    }
}
