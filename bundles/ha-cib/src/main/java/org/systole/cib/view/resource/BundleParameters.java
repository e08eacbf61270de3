package org.systole.cib.view.resource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.support.Booleans;

/**
 * The parameters of a bundle's implicit resources, as Pacemaker's transition graphs show them. The operation history
 * has their digest, so even the spaces matter.
 *
 * @param runtime the element that names the container runtime, such as {@code <podman>}
 * @param addresses the IP addresses of the replicas, by number
 */
record BundleParameters(Element bundle, Element runtime, List<String> addresses) {

    private static final String KEY = "/etc/pacemaker/authkey";

    SortedMap<String, String> address(int replica) {
        SortedMap<String, String> parameters = new TreeMap<>();
        parameters.put("ip", addresses.get(replica));
        parameters.put("cidr_netmask", network().attribute("host-netmask", "32"));
        network().attribute("host-interface").ifPresent(device -> parameters.put("nic", device));
        return parameters;
    }

    SortedMap<String, String> container(int replica) {
        SortedMap<String, String> parameters = new TreeMap<>(
                Map.of("allow_pull", "true", "force_kill", "false", "reuse", "false", "monitor_cmd", "/bin/true"));
        parameters.put("image", runtime.attribute("image", ""));
        parameters.put("run_opts", runOptions(replica));
        parameters.put(
                "mount_points",
                mounts().stream()
                        .filter(mount -> mount.attribute("source-dir").isEmpty())
                        .map(mount -> source(mount, replica))
                        .collect(Collectors.joining(",")));
        if (hasResource()) {
            parameters.put("run_cmd", "/usr/sbin/pacemaker-remoted");
        }
        runtime.attribute("run-command").ifPresent(command -> parameters.put("run_cmd", command));
        return parameters;
    }

    private String runOptions(int replica) {
        boolean addressed = replica < addresses.size();
        StringBuilder options = new StringBuilder(runtime.name().equals("docker") ? " --restart=no" : "");
        options.append(addressed ? " -h " + host(replica) : "").append(" -e PCMK_stderr=1");
        runtime.attribute("network").ifPresent(name -> options.append(" --net=" + name));
        options.append(" -e PCMK_remote_port=" + controlPort());
        for (Element mount : mounts()) {
            options.append(" -v " + source(mount, replica) + ":" + mount.attribute("target-dir", ""));
            mount.attribute("options").ifPresent(flags -> options.append(":" + flags));
        }
        if (addressed || !runtime.attribute("network", "").equals("host")) {
            ports().forEach(port -> options.append(" -p " + (addressed ? addresses.get(replica) + ":" : "") + port));
        }
        runtime.attribute("options").ifPresent(extra -> options.append(" " + extra));
        return options + " " + hostEntries();
    }

    private String hostEntries() {
        boolean addHost = Booleans.parse(network().attribute("add-host", ""), true);
        StringBuilder options = new StringBuilder();
        for (int replica = 0; replica < addresses.size(); replica++) {
            String ip = addresses.get(replica);
            options.append(
                    addHost ? " --add-host=" + host(replica) + ":" + ip : " --hosts-entry=" + ip + "=" + host(replica));
        }
        return options.toString();
    }

    private List<Element> mounts() {
        List<Element> mounts = new ArrayList<>(bundle.childOrEmpty("storage").children());
        if (hasResource()) {
            mounts.add(Element.of("storage-mapping", "source-dir", KEY, "target-dir", KEY));
            if (mounts.stream()
                    .noneMatch(mount -> mount.attribute("target-dir", "").equals("/var/log"))) {
                mounts.add(Element.of(
                        "storage-mapping", "source-dir-root", "/var/log/pacemaker/bundles", "target-dir", "/var/log"));
            }
        }
        return mounts;
    }

    private String source(Element mount, int replica) {
        return mount.attribute("source-dir", mount.attribute("source-dir-root", "") + "/" + host(replica));
    }

    private List<String> ports() {
        List<String> ports = new ArrayList<>();
        for (Element mapping : network().children()) {
            String outside = mapping.attribute("port", mapping.attribute("range", ""));
            ports.add(outside + ":" + mapping.attribute("internal-port", outside));
        }
        if (hasResource()) {
            ports.add(controlPort() + ":" + controlPort());
        }
        return ports;
    }

    private String controlPort() {
        return network().attribute("control-port", "3121");
    }

    private String host(int replica) {
        return bundle.id() + "-" + replica;
    }

    private boolean hasResource() {
        return bundle.child("primitive").isPresent();
    }

    private Element network() {
        return bundle.childOrEmpty("network");
    }
}
