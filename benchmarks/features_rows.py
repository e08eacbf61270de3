"""What benchmarks/features times. A row is a command line, which runs in a directory with the files of `Workload`.

The resources web, shop (front, back), power and the ticket site exist beside the generated ones. SERVICE is a generated
resource, VERSION the previous version of the configuration, and PLAN the latest plan.
"""

# What each screen of the console asks for: a path below /api/, or the arguments of a systole command.
SCREENS = {
    "overview": ["/live", "/events", "/failover", "/actions"],
    "service": ["/resource?id=web", "resource show web", "constraint show"],
    "create": ["/agents"],
    "settings": ["constraint show", "clone show", "alert show", "property show"],
    "what if": ["simulate --node-fail node1"],
    "configuration": ["/configuration", "/changes"],
    "fencing": ["/fencing"],
    "plug-ins": ["/plugins"],
    "outages": ["/outages?hours=720"],
    "logs": ["history audit", "/log"],
    "users": ["user list"],
}

NOT_TIMED = {
    "systole node": "benchmarks/scale times the start of a node",
    "systole join": "it needs a further machine",
    "systole clients": "it changes programs of this machine",
    "systole archive": "it rewrites the installation that is being measured",
    "systole file show": "it needs a shared file, which only running PVFS2 servers have",
    "systole file apply": "it needs a shared file, which only running PVFS2 servers have",
    "systole pvfs2 add-server": "it needs running PVFS2 servers",
    "systole pvfs2 apply": "it needs running PVFS2 servers",
    "systole reboot release": "it needs a failed reboot",
    "systole fence release": "it needs a tripped circuit breaker",
    "systole fence confirm": "it needs a node that could not be fenced",
    "systole witness": "it needs a voter that is down",
    "systole identify": "it needs two machines with one name",
    "systole give-up": "it needs a lost majority",
    "systole set-aside restore": "it needs a diverged Raft log",
    "systole set-aside dismiss": "it needs a diverged Raft log",
    "systole plugin resume": "it needs a plug-in that has crashed its node",
}

# These change nothing, so they are repeated.
QUERIES = """
systole status
systole status --json
systole why $SERVICE
systole why shop
systole why web node1 --scores
systole diagnose
systole availability
systole history
systole history plans
systole history plan $PLAN
systole history audit
systole acknowledge
systole resource show
systole resource list
systole resource failcount
systole resource defaults
systole resource op defaults
systole group show
systole group list
systole clone show
systole clone list
systole constraint show
systole constraint list
systole stonith show
systole stonith list
systole stonith level
systole alert show
systole alert list
systole notify types
systole property show
systole property list
systole config export
systole config history
systole config show $VERSION
systole config diff $VERSION
systole config blame web
systole config xml
systole config rollback $VERSION --dry-run
systole apply -f cluster.yaml
systole file list
systole pvfs2 setup $PWD/pvfs2-fs.conf 'virtual[1-4]=LABEL=%alias' --dry-run
systole wait
systole rebalance --dry-run
systole standby node1 --dry-run
systole drain node1 --dry-run
systole reboot --reboot-with true --dry-run
systole ticket list
systole worker key
systole timings
systole attribute list
systole fence node1 --dry-run
systole fence reboot node1 --dry-run
systole fence off node1 --dry-run
systole fence on node1 --dry-run
systole fence history
systole set-aside show
systole verify
systole simulate
systole simulate --node-fail node1
systole fencing drivers
systole fencing check
systole fencing drill
systole failover check web
systole plugin list
systole plugin show org.systole.agent-ocf
systole plugin inspect org.systole.agent-ocf
systole user list
systole report --output - > /dev/null
systole log level
systole version
systole complete resource show ''
attrd_updater -Q -n fans -N node1
cibadmin -Q
cibadmin -Q -A "//primitive[@id='web']"
corosync-cfgtool -s
corosync-cmapctl
corosync-quorumtool -s
crm_attribute -n stonith-enabled -G -d true
crm_failcount -r web -N node1 -G
crm_mon -1
crm_mon --output-as=xml
crm_node -l
crm_resource --list
crm_resource --locate -r web
crm_resource --why
crm_resource --constraints -r $SERVICE
crm_resource --show-metadata ocf:sim:Service
crm_rule --check --rule expired
crm_simulate -L -R
crm_standby -N node1 -G
crm_ticket --info
crm_verify -L
crmadmin -D
stonith_admin --list-registered
stonith_admin --history '*'
""".strip().splitlines()

# The rows of a paragraph run once, in order, and together leave the cluster as it was.
CHANGES = [paragraph.splitlines() for paragraph in """
systole resource create new ocf:sim:Service op monitor interval=1h --wait
systole resource update new note=changed --wait
systole resource meta new priority=1
systole resource remove-op new monitor
systole resource unmanage new
systole resource manage new
systole resource disable new --wait
systole resource enable new --wait
systole resource delete new --force --wait

systole group create team web --wait
systole group update team meta priority=1
systole group remove shop back
systole group add shop back
systole group delete team --wait

systole clone create web --yes --wait
systole clone update web-clone clone-max=2 --yes --wait
systole clone delete web-clone --yes --wait

systole constraint location web prefers node1=1
systole constraint colocation web with shop 1 id=near
systole constraint order shop then web kind=Optional id=after
systole constraint ticket site web id=held
systole constraint create order power then web kind=Optional id=last
systole constraint update near score=2
systole constraint delete near
systole batch -f delete-constraints

systole stonith create spare fence_dummy pcmk_host_list=node1 op monitor interval=1h --wait
systole stonith update spare pcmk_host_list=node2 --wait
systole stonith meta spare priority=1
systole stonith remove-op spare monitor
systole stonith unmanage spare
systole stonith manage spare
systole stonith disable spare --wait
systole stonith enable spare --wait
systole stonith level add 1 node2 spare
systole stonith level delete 1 node2
systole stonith delete spare --wait

systole alert create note /bin/true recipient first
systole alert update note recipient second
systole alert remove-recipient note second
systole notify test
systole alert delete note

systole property set cluster-delay=61s
systole property unset cluster-delay

systole resource move web node1 --wait
systole resource ban web node1 --wait
systole resource clear web --wait

systole resource restart web

systole resource move shop node1 --wait
systole resource fail back node1 --wait
systole resource cleanup back --wait
systole resource refresh back --wait
systole move shop node2
systole resource clear shop --wait

systole drill shop --yes

systole maintenance on web
systole maintenance off web --wait

systole ticket grant other --force
systole ticket standby other
systole ticket activate other
systole ticket revoke other --force

systole invite

systole worker add io1 --new
systole standby io1
systole acknowledge node-standby:io1
systole unacknowledge node-standby:io1
systole online io1
systole replace io1 --dry-run
systole remove io1

systole attribute set node1 shelf=1
systole attribute delete node1 shelf

systole fence forget

systole plugin install org.example.cfg
systole plugin install newer/org.example.cfg
systole plugin rollback org.example.cfg --yes
systole plugin remove org.example.cfg --yes

systole user add guest viewer < password
systole user role guest operator
systole user password guest < password
systole user remove guest

systole secret set web password < password
systole secret show web password
systole secret unstash web password
systole secret stash web password
systole secret delete web password --wait

attrd_updater -n load -U 1
attrd_updater -n load -D

cibadmin --create -o constraints -X '<rsc_location id="weak" rsc="web" node="node1" score="0"/>'
cibadmin --delete -X '<rsc_location id="weak"/>'

cibsecret set web password changed
cibsecret delete web password

crm_attribute -n cluster-delay -v 61s
crm_attribute -n cluster-delay -D

crm_master -r web -l reboot -v 1
crm_master -r web -l reboot -D

crm_resource -r web --meta -p priority -v 1
crm_resource -r web --meta -d priority

crm_resource -r web --cleanup

crm_report -f "$(date '+%F %T' -d '10 minutes ago')" -S report$$
""".strip().split("\n\n")]

# These start a JVM. Those that read the configuration are timed with both sizes.
LOCAL_WITH_CONFIGURATION = """
systole verify -f cib.xml
systole simulate -f cib.xml
systole migrate replay inputs
systole backup backup.zip
systole restore backup.zip --base /run/restored$$
crm_diff -o cib.xml -n cib.xml
crm_mon -1 --xml-file cib.xml
crm_shadow --batch --force --create copy
crm_simulate -x cib.xml -R
crm_verify -x cib.xml
""".strip().splitlines()

LOCAL = """
systole help
systole configure /run/new$$ 239.192.0.1 @password node1 node2 node3
systole agent ocf:sim:Service validate-all
systole fence-device fence_dummy monitor
crm_error 105
crm_mon --version
iso8601 -d 2030-01-31
""".strip().splitlines()

# Some of the large configuration's drawn resources cannot run, so these are timed only with the small one.
NEED_HEALTH = ("systole drill shop --yes",)

# Pacemaker's side of a row is left out if this is found in it.
WITHOUT_PACEMAKER = r"^systole|^cibsecret|^crm_report"  # the last two need ssh there

# A live Pacemaker takes minutes to start the large configuration, so it gets a file, for the queries that accept one.
ON_FILE = r"^(cibadmin|crm_(attribute|failcount|mon|resource|rule|simulate|standby|ticket|verify)) "
