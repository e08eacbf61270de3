"""A node on Debian 13 with Java 25, enforcing SELinux and firewalld, and a witness outside its firewall."""

import re
import socket
import ssl
import unittest
from urllib.request import HTTPSHandler, ProxyHandler, build_opener

import guide
from cluster import cluster
from machine import DEBIAN_13_SELINUX

PAGE = "reference/security.md"
NODE = "10.0.5.11"
CLUSTER_PORT = 3435
MANAGEMENT_PORTS = {"console": 7630, "jolokia": 8778, "jmx": 8779, "metrics": 9664}
RELABEL = "setfiles -m -F /etc/selinux/default/contexts/files/file_contexts /"
DENIALS = "grep -a 'avc: *denied.*permissive=0' /var/log/audit/audit.log || true"
SERVICE = """
resource create disk Filesystem device=/dev/vdb directory=/srv/data fstype=ext4 --group web
resource create address IPaddr2 ip=10.0.5.100 --group web
resource create server systemd:nginx --group web
resource create daemon ocf:test:Daemon --group web
"""
QUADLET = """
[Container]
Image=localhost/web:1
Network=host
Exec=/usr/bin/busybox httpd -f -p 8080
StopSignal=SIGKILL
[Service]
SuccessExitStatus=137
"""


def accepts(port):
    with socket.socket() as connection:
        connection.settimeout(10)
        return connection.connect_ex((NODE, port)) == 0


def get(url):
    self_signed = ssl.create_default_context()
    self_signed.check_hostname, self_signed.verify_mode = False, ssl.CERT_NONE
    with build_opener(ProxyHandler({}), HTTPSHandler(context=self_signed)).open(url, timeout=120) as response:
        return response.read().decode()


class SelinuxTest(unittest.TestCase):
    """The tests run in the order of their names, and each also runs alone."""

    @classmethod
    def setUpClass(cls):
        # Under emulation, semodule would compile the policy for many minutes.
        ((_, install_module),) = guide.blocks(PAGE)
        script = install_module + RELABEL
        (cls.node,) = cls.enterClassContext(
            cluster("selinux", 1, has_witness=True, system=DEBIAN_13_SELINUX, offline_script=script)
        )
        cls.node.run("dpkg --force-unsafe-io --no-triggers --install update.deb")
        cls.node.run(
            "cat >/var/lib/systole/management.conf", "".join(f"{name}.address={NODE}\n" for name in MANAGEMENT_PORTS)
        )
        cls.node.wait_for("systemctl is-active firewalld | grep -x active", "active")
        open_ports = re.search(r"```sh\n(firewall-cmd [^`]*)", (guide.DOCS / PAGE).read_text())
        cls.node.run(f"{open_ports[1]} systemctl start --no-block systole")
        cls.node.wait_for("crm_mon -1", "Online: [ node1 witness ]")
        cls.node.run("systole property set stonith-enabled=false; systole resource op defaults timeout=120s")

    def tearDown(self):
        denials = self.node.run(DENIALS)
        (self.node.directory / "denials.log").write_text(denials)
        # The policy also denies things to Debian's own services.
        self.assertEqual([line for line in denials.splitlines() if re.search("systole|java|initrc_t", line)], [])

    def domain(self, pid):
        return self.node.run(f"cut -d: -f3 /proc/{pid}/attr/current")

    def test_0_the_node_runs_on_java_25_under_the_enforcing_policy(self):
        pid = self.node.run("systemctl show --property=MainPID --value systole")
        self.assertEqual(self.node.run("getenforce"), "Enforcing")
        self.assertIn("/java-25-", self.node.run(f"readlink /proc/{pid}/exe"))
        self.assertEqual(self.domain(pid), "unconfined_java_t")
        self.node.wait_for("systemctl is-active systole | grep -x active", "active")
        journal = self.node.run("journalctl -u systole")
        self.assertIn("SY-2044", journal)
        self.assertNotIn("WARNING:", journal)

    def test_1_a_service_starts_serves_and_stops(self):
        self.node.run("echo served >/var/www/html/index.html; firewall-cmd --add-service=http")
        self.node.run("systole batch", SERVICE)
        self.node.wait_for("crm_resource -r daemon -W", "running on: node1")
        self.assertEqual(get("http://10.0.5.100/"), "served\n")
        self.assertEqual(self.domain("$(cat /run/nginx.pid)"), "httpd_t")
        self.assertEqual(self.domain("$(cat /run/daemon.pid)"), "unconfined_java_t")
        self.assertIn("systole-resources.service", self.node.run("cat /proc/$(cat /run/daemon.pid)/cgroup"))

        self.node.run("mountpoint /srv/data; systole resource disable web; systole wait --timeout=500s")

        self.assertEqual(self.node.run("pgrep nginx || findmnt /srv/data || ip -o address show to 10.0.5.100"), "")

    def test_2_each_firewalld_service_opens_only_its_own_ports(self):
        for port in MANAGEMENT_PORTS.values():
            self.node.wait_for("ss -ltn", f":{port} ")
        self.assertTrue(accepts(CLUSTER_PORT))
        self.assertEqual([port for port in MANAGEMENT_PORTS.values() if accepts(port)], [])

        self.node.run("firewall-cmd --add-service=systole-management; firewall-cmd --remove-service=systole")

        self.assertEqual([port for port in MANAGEMENT_PORTS.values() if not accepts(port)], [])
        self.assertIn("Systole", get(f"https://{NODE}:7630/"))
        self.assertFalse(accepts(CLUSTER_PORT))
        self.node.run("firewall-cmd --reload")

    def test_3_a_quadlet_unit_is_a_resource(self):
        # Debian's policy keeps the podman of a unit from the files that the podman of a shell has created.
        self.node.run("setenforce 0")
        self.addCleanup(self.node.run, "setenforce 1")
        self.node.run("tar -C / -c usr/bin/busybox | podman import - localhost/web:1")
        self.node.run("cat >/etc/containers/systemd/shop.container; systemctl daemon-reload", QUADLET)
        self.node.wait_for("systole agent list", "shop")

        self.node.run("systole resource create shop systemd:shop; systole wait --timeout=500s")
        self.assertEqual(self.node.run("podman ps --format '{{.Names}}'"), "systemd-shop")
        self.node.wait_for("ss -ltn", ":8080 ")

        self.node.run("systole resource disable shop; systole wait --timeout=500s")
        self.assertEqual(self.node.run("podman ps --all --quiet; ss -Hltn sport 8080"), "")
