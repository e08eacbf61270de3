package org.systole.itests.pvfs2;

import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.testbed.Bed;

/** The text of a Heartbeat configuration, which need not be well-formed. */
record HeartbeatExample(String text) {
    /** The distinct values of a parameter, in the order of the servers. */
    List<String> values(String name) {
        return pair(name).results().map(pair -> pair.group(1)).distinct().toList();
    }

    /** The values of a parameter as the absolute paths that their author meant. */
    List<String> paths(String name) {
        return values(name).stream()
                .map(path -> ("/" + path).replaceAll("/+", "/"))
                .toList();
    }

    /** With the addresses and the disks of the test bed, whose host names it already has. Nothing else changes. */
    HeartbeatExample adaptedTo(Bed bed) {
        String disk = values("device").get(0).startsWith("-L ") ? "-L label" : "/dev/disk/by-label/label";
        return with("ip", bed.addresses()::virtual)
                .with("ipaddr", index -> IpmiControllers.address(bed, index + 1))
                .with("device", index -> disk + index);
    }

    private HeartbeatExample with(String name, IntFunction<String> value) {
        List<String> old = values(name);
        return new HeartbeatExample(pair(name)
                .replaceAll(pair -> "name=\"" + name + "\" value=\"" + value.apply(old.indexOf(pair.group(1))) + "\""));
    }

    private Matcher pair(String name) {
        return Pattern.compile("name=\"" + name + "\" value=\"([^\"]*)\"").matcher(text);
    }
}
