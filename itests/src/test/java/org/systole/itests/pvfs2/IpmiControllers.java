package org.systole.itests.pvfs2;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** A management controller for each node of a test bed: OpenIPMI's simulator, on the power strip's network. */
final class IpmiControllers implements AutoCloseable {
    static final Path SIMULATOR = Path.of("/usr/bin/ipmi_sim");

    private static final String CONTROLLER =
            "mc_setbmc 0x20\nmc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02\nmc_enable 0x20\n";

    private static final String SETTINGS = """
            name "bmc"
            set_working_mc 0x20
              startlan 1
                addr %s 623
                priv_limit admin
                allowed_auths_admin md5
                guid a123456789abcdefa123456789abcdef
              endlan
              chassis_control "sh chassis"
              user 2 true "%s" "%s" admin 10 md5
            """;

    private static final String CHASSIS = """
            case "$*" in
            "get power") if ../bed state | grep -qx 'node%1$d on'; then echo power:1; else echo power:0; fi ;;
            "set power 0") ../bed power off %1$d ;;
            "set power 1") ../bed power on %1$d ;;
            esac
            """;

    private final Bed bed;
    private final List<Process> simulators = new ArrayList<>();

    IpmiControllers(Bed bed) {
        this.bed = bed;
    }

    static String address(Bed bed, int node) {
        return bed.addresses().management(100 + node);
    }

    void start(String user, String password) throws IOException {
        for (String node : bed.nodes()) {
            String address = address(bed, bed.number(node));
            Programs.require(bed.onSwitch(List.of("ip", "address", "add", address + "/24", "dev", "management")));
            Path directory = Files.createDirectory(bed.directory().resolve("bmc-" + node));
            Files.writeString(directory.resolve("controller"), CONTROLLER);
            Files.writeString(directory.resolve("lan.conf"), SETTINGS.formatted(address, user, password));
            Files.writeString(directory.resolve("chassis"), CHASSIS.formatted(bed.number(node)));
            List<String> command = List.of(
                    "../tether.sh", SIMULATOR.toString(), "-n", "-c", "lan.conf", "-f", "controller", "-s", ".");
            simulators.add(new ProcessBuilder(bed.onSwitch(command))
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("log").toFile())
                    .start());
        }
    }

    @Override
    public void close() throws IOException {
        for (Process simulator : simulators) {
            simulator.getOutputStream().close();
            simulator.onExit().join();
        }
    }
}
