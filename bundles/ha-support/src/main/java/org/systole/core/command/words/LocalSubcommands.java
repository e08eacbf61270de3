package org.systole.core.command.words;

import static org.systole.core.command.words.Subcommand.Access.LOCAL;

/** The subcommands of {@code systole} that run in a process of their own, and not in a node. */
public final class LocalSubcommands {
    private static final Option BASE =
            Option.value(' ', "base", "DIR", "the node's directory (default: $SYSTOLE_BASE, else /var/lib/systole)");
    private static final Option NAME =
            Option.value(' ', "node", "NAME", "the node's name (default: the output of 'uname -n')");

    public static final Subcommand NODE = Subcommand.change(
                    "node",
                    "run a node in the foreground",
                    LOCAL,
                    BASE,
                    NAME,
                    Option.flag(' ', "witness", "vote, but never run a resource"),
                    Option.flag(' ', "minimal", "with --witness: load no plug-ins, console, JMX or metrics"))
            .withDetails("""
    SIGTERM or Ctrl-C shuts the node down cleanly: its resources are stopped or moved first. SIGKILL counts as a
    crash: the other nodes will fence this node.

    Environment: SYSTOLE_NODE         the default of --node
                 SYSTOLE_LOG          log levels, such as INFO,org.systole.core.transport=DEBUG
                 SYSTOLE_STOP_LIMIT   timeout of a clean shutdown, in seconds (default 1200)
                 SYSTOLE_PLUGIN_LIMIT timeout for starting or stopping a plug-in, in seconds (default 20)
                 SYSTOLE_JAVA_OPTS    additional JVM options
    Exit codes:  0 clean shutdown; 64 invalid arguments; 70 damaged installation; 73 cannot write in DIR;
                 74 stopped after an I/O error; 75 another node uses DIR; 78 unusable configuration
    """);

    public static final Subcommand CONFIGURE = Subcommand.change(
                    "configure DIR MCAST-ADDRESS KEY NODE...",
                    "prepare a node's directory",
                    LOCAL,
                    Option.flag(' ', "unicast", "use unicast: configure DIR --unicast KEY NODE=ADDRESS..."),
                    Option.value(
                            ' ', "import", "OLD-DIR", "import ha.cf, authkeys and haresources, or a corosync.conf"),
                    Option.value(' ', "key", "KEY", "the cluster key for an import of corosync.conf"),
                    Option.value(' ', "port", "N", "the UDP port (default: 3335)"),
                    Option.value(
                            ' ',
                            "interface",
                            "DEV",
                            "network device (default: by address); repeat it for more multicast networks"),
                    Option.flag(
                            ' ', "physical", "no node is virtual: with two networks, a power cut is detected at once"),
                    Option.flag(' ', "force", "replace existing files"))
            .withOptions(Syntax.OUTPUT)
            .withDetails("""
    Writes ha.cf and authkeys. Run the same command on every node, or copy both files (mode 600).

      MCAST-ADDRESS   a multicast group that all nodes can reach, such as 239.192.0.1 or ff15::77
      KEY             the cluster key. All users can read arguments, so prefer - for standard input, or @FILE
      NODE            the output of 'uname -n' on each node, including this one

    Example: openssl rand -hex 20 > key && systole configure /var/lib/systole 239.192.0.1 @key node1 node2 node3
    Exit codes: 0 success; 64 invalid arguments; 66 KEY or OLD-DIR cannot be read; 73 DIR cannot be written or is
                in use; 78 OLD-DIR contains unusable settings
    """);

    public static final Subcommand JOIN = Subcommand.change(
                    "join TOKEN",
                    "add this machine to a running cluster",
                    LOCAL,
                    BASE,
                    NAME,
                    Option.flag(' ', "worker", "run resources without a vote"),
                    Option.flag(' ', "workers-key", "with --worker: get only the workers' key (default)"),
                    Option.flag(' ', "cluster-key", "with --worker: get the cluster key, which is root on all nodes"),
                    Option.value(' ', "witness", "INSTANCE", "only vote, as the unit systole-witness@INSTANCE"),
                    Option.value(
                            ' ', "address", "ADDRESS", "the local address to use with ucast; one for each network"),
                    Option.flag(' ', "again", "the machine was a node before; move its ha.cf and Raft log to a backup"),
                    Option.value(
                            ' ',
                            "interface",
                            "THEIRS=OURS",
                            "a network device has another name here than on the other nodes"))
            .withOptions(Syntax.OUTPUT)
            .withDetails("""
    'systole invite' on a cluster node prints the TOKEN, which is valid for one machine and one hour. @FILE reads it
    from a file, and - from standard input. If the check of clock, name, version or ports fails, nothing is changed.

    Exit codes: 0 success; 64 invalid arguments; 66 the token cannot be read; 69 no response, or the token is no
                longer valid; 73 DIR cannot be written or already belongs to a node; 77 the cluster rejected it
    """);

    public static final Subcommand MIGRATE = Subcommand.change(
                    "migrate check|takeover|back|replay [DIRECTORY]",
                    "switch between Pacemaker and Systole without stopping a service",
                    LOCAL,
                    Option.value(
                            ' ',
                            "ssh",
                            "COMMAND",
                            "how root logs in to the other nodes (default: ssh -o BatchMode=yes)"),
                    Option.value(' ', "timeout", "SECONDS", "the limit for each wait (default: 180)"),
                    Option.flag(' ', "force", "continue although services would be moved, restarted or stopped"),
                    Option.value(
                            ' ', "crm-simulate", "PATH", "replay: Pacemaker's program (default: the installed one)"),
                    Option.value(
                            ' ', "corosync-conf", "FILE", "replay: default: the one in DIRECTORY, else this node's"),
                    Option.flag(' ', "strict", "replay: also exit with 1 for an intentional difference"),
                    BASE)
            .withOptions(Syntax.OUTPUT)
            .withDetails("""
    As root on one node:
      systole migrate check      report what a takeover would change; changes nothing
      systole migrate takeover   replace Pacemaker and Corosync with Systole on all nodes
      systole migrate back       return to Pacemaker, with the current configuration

    After an interruption, repeat the command on the same node, or run the opposite one.
    Exit codes: 0 success; 1 not possible, or not finished; 64 invalid arguments

    On any machine on which Pacemaker is installed:
      systole migrate replay /var/lib/pacemaker/pengine

    It plans each scheduler input that Pacemaker has saved in DIRECTORY or below, compares the actions with
    Pacemaker's, and explains each difference. It needs no node and changes nothing.
    Exit codes: 0 the same actions, or only intentional differences; 1 an unexplained difference;
                3 an unsupported feature; 5 Pacemaker is not installed; 65 an input was skipped;
                66 no inputs; 78 corosync.conf is invalid
    """);

    public static final Subcommand BACKUP = Subcommand.query(
                    "backup FILE", "save everything that is needed to rebuild the cluster", LOCAL, BASE)
            .withOptions(Syntax.OUTPUT)
            .withDetails("Run it on a running node. The file contains the cluster's keys and secrets.\n");

    public static final Subcommand RESTORE = Subcommand.change(
                    "restore FILE", "prepare an empty machine from a backup", LOCAL, BASE)
            .withOptions(Syntax.OUTPUT)
            .withDetails(
                    "Run it on each machine before Systole starts there. The cluster starts in maintenance mode.\n");

    public static final Subcommand AGENT = Subcommand.change(
                    "agent CLASS:PROVIDER:TYPE ACTION [--param NAME=VALUE]...",
                    "call a resource agent on this machine, bypassing the cluster",
                    LOCAL,
                    Option.value(
                            'p',
                            "param",
                            "NAME=VALUE",
                            "a resource parameter; not for secrets, since all users can read arguments"),
                    Option.value(
                            ' ',
                            "params-from",
                            "FILE",
                            "read parameters from FILE, one NAME=VALUE per line; - for standard input"),
                    Option.value(
                            't',
                            "timeout",
                            "TIME",
                            "timeout of each call, such as 20, 20s, 500ms or 2min (default: the agent's advice)"),
                    Option.value(' ', "resource", "ID", "name of the resource (default: by_hand)"),
                    Option.value(' ', "node", "NODE", "name of this node (default: the host name)"),
                    Option.value(' ', "level", "N", "monitor depth, as in OCF_CHECK_LEVEL: 0, 10 or 20"),
                    Option.value(' ', "repeat", "N", "number of measurement rounds (default: 5)"),
                    Option.flag(' ', "probe", "run monitor as a probe: 'not running' is a normal result"),
                    Option.flag(' ', "force", "start it although the cluster has it active"),
                    Option.value(' ', "output-as", "text|json", "output format"))
            .withDetails("""
    The ACTION check starts twice, stops twice, and monitors in each state. The ACTION time measures them.

    Examples:
      systole agent list [CLASS[:PROVIDER]]
      systole agent describe IPaddr2
      systole agent ocf:heartbeat:IPaddr2 validate-all -p ip=192.0.2.7
      systole agent ocf:heartbeat:Filesystem check -p device=/dev/sdb1 -p directory=/srv
    """);

    public static final Subcommand FENCE_DEVICE = Subcommand.change(
                    "fence-device TYPE status|on|off|reboot|list|monitor|metadata [PLUG,...]",
                    "operate a fence device manually, without a cluster",
                    LOCAL,
                    Option.value(
                            'p', "param", "NAME=VALUE", "a parameter; file:/PATH (mode 0600) or - reads the value"),
                    Option.value('f', "param-file", "FILE", "read NAME=VALUE lines; - is standard input"),
                    Option.value(
                            't', "timeout", "SECONDS", "timeout of each call (default: at least 60); reboot makes two"),
                    Option.value(' ', "kind", "power|fabric", "reboot as a device with this fencing-kind"),
                    Option.value(' ', "output-as", "text|json", "json includes the state, each step and the reason"))
            .withDetails("""
    TYPE is apc, baytech, another driver of this distribution, a program fence_*, or a plug-in external/*.
    PLUG is an outlet; it is optional if the parameter plug is set.

    Exit codes: 0 confirmed (status: on), 1 failed, 2 status off, 3 unknown, 4 off confirmed but on failed,
    64 invalid arguments, 65 invalid or missing parameter, 66 a file cannot be read.

    Examples:
      systole fence-device apc --param ip=10.0.0.9 --param community=file:/etc/systole/pdu.community status 3
      systole fence-device fence_ipmilan --param-file /etc/systole/node2.ipmi monitor
    """);

    public static final Subcommand ARCHIVE = Subcommand.change(
                    "archive",
                    "write the class archives, with which commands and a node start faster",
                    LOCAL,
                    Option.flag(' ', "commands", "write only that of the commands, which needs no temporary node"))
            .withDetails("""
    Run it once after unpacking, and again after updating Systole or Java. It takes about 20 seconds.
    """);
    public static final Subcommand CLIENTS =
            Subcommand.change("clients", "let crmsh, pcs and other programs find Systole's commands", LOCAL);

    private LocalSubcommands() {}
}
