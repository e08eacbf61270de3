package org.systole.testbed.operator;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One text for each address, mount and process, the same whether it was read in the configuration or in the kernel.
 * With it stand the parameters that the kernel shows, so that an old value is another thing.
 */
final class Things {
    private Things() {}

    /** @param label the device's name, with what {@code iflabel} adds to it */
    static String address(String address, String prefix, String label) {
        return "address " + address + "/" + prefix + " " + label;
    }

    /** @param options of which only {@link Supplies#OPTIONS} count */
    static String mount(String disk, String directory, Stream<String> options) {
        SortedSet<String> shown = new TreeSet<>();
        options.filter(Supplies.OPTIONS::contains).forEach(shown::add);
        return "mount " + disk + " " + directory + (shown.isEmpty() ? "" : " " + String.join(",", shown));
    }

    static String server(String alias, String pidFile) {
        return "server " + alias + " " + pidFile;
    }

    /** What a resource is in the kernel while it runs. */
    static String of(Resource resource) {
        if (resource.isAddress()) {
            String label = resource.parameter("iflabel");
            return address(
                    resource.parameter("ip"),
                    resource.parameters().getOrDefault("cidr_netmask", "24"),
                    label.isEmpty() ? "eth0" : "eth0:" + label);
        }
        if (resource.isMount()) {
            String device = resource.parameter("device");
            return mount(
                    device.substring(device.lastIndexOf('/') + 1),
                    resource.parameter("directory"),
                    List.of(resource.parameter("options").split(",")).stream());
        }
        if (resource.isDaemon()) {
            return server(resource.parameter("alias"), resource.parameter("pidfile"));
        }
        throw new IllegalArgumentException("the operator knows no resources of type " + resource.type());
    }
}
