package org.systole.cib.view.resource;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;

/** The expected values are from transition graphs of Pacemaker 3.0.0. */
class BundleParametersTest {

    private final Element bundle = Element.of("bundle", "id", "b");

    @Test
    void plainContainerRunsTheCommandOfItsImage() {
        assertThat(new BundleParameters(bundle, Element.of("docker", "image", "i"), List.of()).container(0))
                .containsEntry("run_opts", " --restart=no -e PCMK_stderr=1 -e PCMK_remote_port=3121 ")
                .containsEntry("mount_points", "")
                .doesNotContainKey("run_cmd");
    }

    @Test
    void replicaGetsItsOwnAddressPortsAndDirectories() {
        Element network = Element.of("network", "host-interface", "eth0", "control-port", "3000")
                .and(Element.of("port-mapping", "port", "81", "internal-port", "82"));
        Element storage =
                Element.of("storage").and(Element.of("storage-mapping", "source-dir-root", "/c", "target-dir", "/d"));
        BundleParameters parameters = new BundleParameters(
                bundle.and(network).and(storage).and(Element.of("primitive")),
                Element.of("podman", "options", "--opt x"),
                List.of("10.0.0.1", "10.0.0.2"));

        assertThat(parameters.address(1)).isEqualTo(Map.of("ip", "10.0.0.2", "cidr_netmask", "32", "nic", "eth0"));
        assertThat(parameters.container(1))
                .containsEntry("mount_points", "/c/b-1,/var/log/pacemaker/bundles/b-1")
                .containsEntry(
                        "run_opts",
                        " -h b-1 -e PCMK_stderr=1 -e PCMK_remote_port=3000 -v /c/b-1:/d"
                                + " -v /etc/pacemaker/authkey:/etc/pacemaker/authkey"
                                + " -v /var/log/pacemaker/bundles/b-1:/var/log -p 10.0.0.2:81:82 -p 10.0.0.2:3000:3000"
                                + " --opt x  --add-host=b-0:10.0.0.1 --add-host=b-1:10.0.0.2");
    }
}
