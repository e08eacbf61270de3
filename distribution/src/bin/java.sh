#!/bin/sh
# What works without a running node, and Java's own client of one. The first word is the name of the command:
#   systole node ...        runs a node in the foreground
#   systole agent ...       calls one resource agent by hand, without a cluster
#   systole configure ...   prepares a node's directory
#   systole join ...        makes this machine a node of a running cluster
#   systole migrate ...     switches a running cluster between Pacemaker and Systole
#   systole archive         once after unpacking: lets commands and nodes on this machine start with less work
#   systole clients         lets programs written for Pacemaker work with this node
#   systole fence-device ...   drives one fencing device by hand
#   NAME ...                everything else is asked of the running node, or done on a file
name=$1
shift
home=$(cd "${0%/*}/.." && pwd -P) || exit 70

# shellcheck source=distribution/src/bin/find-java.sh
. "$home/lib/find-java.sh"
if ! find_java; then
    echo "systole: $java_missing" >&2
    exit 69
elif [ -n "$JAVA_HOME" ] && [ "$java" != "$JAVA_HOME/bin/java" ] && [ "$name $1" = "systole node" ]; then
    echo "systole: JAVA_HOME=$JAVA_HOME is not Java $oldest_java or later; using $java instead" >&2
fi

# Java encodes file names, arguments and environment variables by its locale, and the configuration is UTF-8. Agents
# get LC_ALL=C whatever is set here; the shell of crm_shadow gets the caller's value back.
[ "$name" != crm_shadow ] || export SYSTOLE_CALLER_LC_ALL="$LC_ALL"
utf8=C.UTF-8
if [ "$(LC_ALL=$utf8 locale charmap 2>/dev/null)" != UTF-8 ]; then
    utf8=$(locale -a 2>/dev/null | grep -aiE -m 1 '\.utf-?8$') || utf8=C.UTF-8
fi
export LC_ALL="$utf8"

# Small and quick to start; a node that runs out of memory ends, so that the others notice.
common="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData"
# Libraries call sun.misc.Unsafe, of which Java would warn.
common="$common --sun-misc-unsafe-memory-access=allow"
# For a process that ends within seconds.
brief="-XX:CICompilerCount=1 -XX:-UseDynamicNumberOfCompilerThreads -Djava.awt.headless=true"
core=$home/bundle/20-core
client=$home/lib/ha-cli.jar
for bundle in "$core"/*.jar; do
    client=$client:$bundle
done
platform=$home/lib/launcher.jar:$home/lib/org.apache.felix.framework.jar:$home/lib/slf4j-api.jar
client=$client:$platform

# What a node loads, as the JVM reads it quickest. Under another Java, or with other jars, it is left aside unasked.
archive=$home/lib/node.jsa
quiet_archive="-Xlog:cds=off -Xlog:cds+dynamic=off -Xlog:class+path=off"

# The same for the commands.
commands=$home/lib/commands.jsa

# What the archive of the commands depends on.
fingerprint() {
    stat -L -c '%s %Y' "$java" "$home"/lib/*.jar "$core"/*.jar
}

# Runs a command's main class. Java ignores an archive that does not fit, but then also its own, which is slower than
# naming none.
run() {
    set -- -cp "$client" "$@"
    if [ -r "$commands" ] && [ "$(fingerprint 2>&1)" = "$(cat "$commands.inputs" 2>/dev/null)" ]; then
        set -- "-XX:SharedArchiveFile=$commands" '-Xlog:aot*=off,cds*=off,class+path=off' "$@"
    fi
    # shellcheck disable=SC2086
    exec "$java" $common $brief "$@"
}

# What the lone node of "systole archive" runs: resources that do nothing, and a fence device without a driver.
rehearsed_cib() {
    echo '<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config>
        <cluster_property_set id="cluster"><nvpair id="off" name="stonith-enabled" value="false"/></cluster_property_set>
        </crm_config><nodes/><resources><primitive id="device" class="stonith" type="systole-archive">
        <instance_attributes id="hosts"><nvpair id="host" name="pcmk_host_list" value="archive"/></instance_attributes>
        </primitive>'
    for group in 0 1; do
        echo "<group id='group$group'><meta_attributes id='meta$group'>
            <nvpair id='stick$group' name='resource-stickiness' value='200'/></meta_attributes>"
        for part in 0 1 2; do
            echo "<primitive id='part$group$part' class='ocf' provider='external' type='PVFS2-notify'><operations>
                <op id='op$group$part' name='monitor' interval='1s' timeout='20s'/></operations></primitive>"
        done
        echo '</group>'
    done
    echo '</resources><constraints>'
    for group in 0 1; do
        echo "<rsc_location id='place$group' rsc='group$group' node='archive' score='100'/>"
    done
    echo '</constraints></configuration><status/></cib>'
}

# Waits at most 20 s until the lone node shows a line; says what it logged if it does not.
rehearsed() {
    looks=0
    until "$home/bin/crm_mon" --base "$base" -1 -r 2>/dev/null | grep -q "$1"; do
        looks=$((looks + 1))
        if [ $looks -gt 100 ] || ! kill -0 "$node" 2>/dev/null; then
            cat "$base/log" >&2
            echo "systole archive: the temporary node never showed '$1' (its messages are above); no archive was written" >&2
            exit 70
        fi
        sleep 0.2
    done
}

# Writes the archives. The declaration of the subcommand has the help.
archive() {
    only_commands=
    [ "$1" != --commands ] || { only_commands=yes && shift; }
    if [ $# != 0 ]; then
        echo "systole archive: unexpected argument '$1'; the only option is --commands" >&2
        exit 64
    fi
    if [ ! -w "$home/lib" ]; then
        echo "systole archive: no permission to write in $home/lib; run the command as the owner of that directory" >&2
        exit 77
    fi
    base=$(mktemp -d) || exit 73
    node=
    trap '[ -z "$node" ] || kill "$node" 2>/dev/null; rm -rf "$base" "$archive.new" "$commands.new"' EXIT
    trap 'exit 130' HUP INT TERM
    archive_commands
    [ -n "$only_commands" ] || archive_node
}

# Linking the classes in advance halves the start once more. An AOT cache is no faster, and Java before 25.0.4 uses one
# even after a jar has changed (JDK-8377932).
archive_commands() {
    # shellcheck disable=SC2086
    if ! SYSTOLE_LOG=ERROR "$java" $common $brief "-XX:DumpLoadedClassList=$base/classes" -cp "$client" \
        org.systole.cli.ArchiveTraining "$home" "$base" >"$base/log" 2>&1 ||
        ! "$java" $common -Xshare:dump -XX:+AOTClassLinking "-XX:SharedClassListFile=$base/classes" \
            "-XX:SharedArchiveFile=$commands.new" -cp "$client" >"$base/log" 2>&1; then
        tail -n 20 "$base/log" >&2
        echo "systole archive: this Java runtime wrote no archive; commands will start without one" >&2
        exit 70
    fi
    replace "$commands" && fingerprint >"$commands.inputs" && chmod 644 "$commands.inputs" || exit 73
    echo "Wrote $commands"
}

# Java does not check the content of an archive, so a loss of power must not leave an incomplete one.
replace() {
    chmod 644 "$1.new" && sync "$1.new" && mv -f "$1.new" "$1"
}

# A lone node on the loopback address starts and stops resources, is asked a few things, and leaves the archive behind.
archive_node() {
    chmod 700 "$base"
    port=$(($$ % 10000 + 20000))
    printf 'udpport %s\nucast lo 127.0.0.1\nnode archive\n' $port >"$base/ha.cf"
    (umask 077 && printf 'auth 1\n1 sha1 %s\n' "$(od -An -N20 -tx1 /dev/urandom | tr -d ' \n')" >"$base/authkeys")
    printf 'jolokia.port=%s\njmx.port=%s\nconsole.port=%s\nmetrics.port=%s\n' \
        $((port + 201)) $((port + 202)) $((port + 203)) $((port + 204)) >"$base/management.conf"
    rehearsed_cib >"$base/cib.xml"
    SYSTOLE_ARCHIVING=yes SYSTOLE_NICE=0 SYSTOLE_JAVA_OPTS="-XX:ArchiveClassesAtExit=$archive.new $quiet_archive" \
        "$home/bin/systole" node --base "$base" --node archive >"$base/log" 2>&1 &
    node=$!
    rehearsed 'part12.*Started archive'
    "$home/bin/crm_resource" --base "$base" -r group1 -p target-role -v stopped --meta >"$base/log.asked" 2>&1
    rehearsed 'part12.*Stopped'
    "$home/bin/crm_resource" --base "$base" --fail -r part02 -N archive >>"$base/log.asked" 2>&1
    "$home/bin/cibadmin" --base "$base" -Q >>"$base/log.asked" 2>&1
    "$home/bin/systole" why part02 --base "$base" >>"$base/log.asked" 2>&1
    # The page opens last. Where it does not, the archive only lacks its classes.
    looks=0
    until [ $looks -ge 25 ] || grep -q 'The console is at' "$base/log"; do
        looks=$((looks + 1))
        sleep 0.2
    done
    kill "$node"
    wait "$node"
    node=
    if [ ! -s "$archive.new" ]; then
        cat "$base/log" >&2
        echo "systole archive: this Java runtime wrote no archive; nodes will start without one" >&2
        exit 70
    fi
    replace "$archive" && echo "Wrote $archive; nodes use it at their next start"
}

if [ "$name" = systole ]; then
    case $1 in
    archive)
        shift
        archive "$@"
        exit
        ;;
    clients)
        shift
        exec sh "$home/lib/clients.sh" "$@"
        ;;
    node)
        shift
        shared=
        # Not while the next archive is made: the JVM does one or the other.
        if [ -r "$archive" ] && [ -z "$SYSTOLE_ARCHIVING" ]; then
            shared="-XX:SharedArchiveFile=$archive $quiet_archive"
        fi
        # shellcheck source=distribution/src/bin/systemd.sh
        [ -z "$NOTIFY_SOCKET" ] || [ -n "$SYSTOLE_ARCHIVING" ] || . "$home/lib/systemd.sh"
        # Whatever a node calls, fencing plug-ins too, finds these commands, and they find the node.
        export HA_SBIN_DIR="$home/bin" PATH="$home/bin:$PATH"
        before=
        for word; do
            case $word in --base=*) before=--base word=${word#*=} ;; esac
            if [ "$before" = --base ]; then
                case $word in
                /*) export SYSTOLE_BASE="$word" ;;
                *) export SYSTOLE_BASE="$PWD/$word" ;;
                esac
            fi
            before=$word
        done
        # Precedence over a busy machine's services, for all threads: whenever Java stops them, heartbeats wait for the last.
        nice=${SYSTOLE_NICE:--15}
        if [ "$nice" != 0 ] && ! refused=$(renice --priority "$nice" -p $$ 2>&1 >/dev/null); then
            echo "systole: cannot set the scheduling priority of this node (SYSTOLE_NICE=$nice" \
                "needs root and a number from -20 to 19; 0 leaves the priority unchanged): $refused" >&2
        fi
        # Of classes on its class path, Java's archive holds the most.
        for bundle in "$home"/bundle/10-framework/*.jar "$core"/*.jar; do
            platform=$platform:$bundle
        done
        # Java warns if it is asked for large pages that the kernel does not offer.
        pages=
        if grep -qsE '\[(always|madvise)]' /sys/kernel/mm/transparent_hugepage/enabled; then
            pages=-XX:+UseTransparentHugePages
        fi
        # Two threads of the JVM would look for work five times a second. A later Java may reject these options.
        idle=
        if [ "${chosen_version:-$version}" = 25 ]; then
            idle="-XX:+UnlockDiagnosticVMOptions -XX:AsyncDeflationInterval=10000"
            idle="$idle -XX:ServiceThreadCleanupInterval=10000"
        fi
        # Java runs this before it exits for lack of heap. The line names the calls into plug-ins (CallJournal).
        # shellcheck disable=SC2016
        no_heap='cd "${SYSTOLE_BASE:-/var/lib/systole}" && echo "$(date "+%F %T") ERROR $(head -n 1 run/plugin-calls)"'
        no_heap="$no_heap | tee -a var/log/systole.log"
        # The default, jspawnhelper, refuses a running JVM after a Java update, and no agent could be started then. Java
        # reads this property before the main class could set it.
        launch=-Djdk.lang.Process.launchMechanism=FORK
        # The heap in large pages and one compiler thread: a node's start takes a twentieth less work. Higher
        # thresholds keep the compiler from code that only the start needs. With a dynamic number of threads, the
        # compiler would read the free memory from the kernel after each method.
        # shellcheck disable=SC2086
        exec "$java" $common $shared -Xms48m -Xmx512m $pages -XX:CICompilerCount=1 -XX:CompileThresholdScaling=2 \
            $idle -XX:-UseDynamicNumberOfCompilerThreads -XX:+ExitOnOutOfMemoryError -Djava.awt.headless=true \
            -Djdk.httpserver.maxConnections=200 -Dsun.net.httpserver.nodelay=true -Dsun.net.httpserver.maxReqTime=60 \
            -Dsun.net.httpserver.timerMillis=10000 -Dsun.net.httpserver.maxReqHeaderSize=65536 \
            --add-opens=java.base/sun.nio.ch=ALL-UNNAMED "-XX:OnOutOfMemoryError=$no_heap" $launch \
            $SYSTOLE_JAVA_OPTS -cp "$platform" org.systole.launcher.Main "$home" "$@"
        ;;
    agent | configure | join | migrate)
        export SYSTOLE_HOME="$home" SYSTOLE_LOG="${SYSTOLE_LOG:-WARN}"
        ;;
    verify)
        export SYSTOLE_HOME="$home" SYSTOLE_LOG="${SYSTOLE_LOG:-ERROR}"
        ;;
    fence-device)
        shift
        export SYSTOLE_LOG="${SYSTOLE_LOG:-ERROR}"
        run org.systole.cli.device.FenceDevice "$home" "$@"
        ;;
    esac
elif [ "$name" = crm_verify ]; then
    # Holds fencing devices against the drivers of this installation.
    export SYSTOLE_HOME="$home" SYSTOLE_LOG="${SYSTOLE_LOG:-ERROR}"
fi
run org.systole.cli.Main "$name" "$@"
