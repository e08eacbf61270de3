package org.systole.notify.snmp;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.TreeMap;
import org.snmp4j.PDU;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.TimeTicks;
import org.snmp4j.smi.VariableBinding;
import org.systole.api.notify.ClusterEvent;

/** An event as PACEMAKER-MIB's {@code pacemakerNotificationTrap}; what it has nothing to say of is left out. */
final class Trap {
    private static final OID TRAP = new OID("1.3.6.1.4.1.32723.2.1");
    private static final OID OBJECTS = new OID("1.3.6.1.4.1.32723.1");

    /** Numbers of the objects below that, and how many bytes each may have. */
    private static final int NODE = 1;

    private static final int RESOURCE = 2;
    private static final int OPERATION = 3;
    private static final int DESCRIPTION = 4;
    private static final int ATTRIBUTE_NAME = 8;
    private static final int ATTRIBUTE_VALUE = 9;
    private static final int SHORT = 64;
    private static final int LONG = 256;

    private Trap() {}

    /** @param uptime hundredths of a second since this node's process began */
    static void fill(PDU pdu, ClusterEvent event, long uptime) {
        pdu.add(new VariableBinding(SnmpConstants.sysUpTime, new TimeTicks(uptime & 0xffffffffL)));
        pdu.add(new VariableBinding(SnmpConstants.snmpTrapOID, TRAP));
        add(pdu, NODE, event.node(), SHORT);
        add(pdu, RESOURCE, event.resource(), LONG);
        add(pdu, OPERATION, operation(event.kind()), SHORT);
        add(pdu, DESCRIPTION, description(event), LONG);
        add(pdu, ATTRIBUTE_NAME, "event " + event.id(), LONG);
        add(pdu, ATTRIBUTE_VALUE, event.kind().key(), LONG);
    }

    /** The most important first, because the end may be cut off. */
    private static String description(ClusterEvent event) {
        StringBuilder all = new StringBuilder(event.title());
        if (!event.text().isBlank() && !event.title().contains(event.text())) {
            all.append(". ").append(event.text());
        }
        new TreeMap<>(event.details())
                .forEach((name, value) ->
                        all.append(' ').append(name).append('=').append(value));
        return all.toString();
    }

    private static String operation(ClusterEvent.Kind kind) {
        return switch (kind) {
            case RESOURCE_STARTED -> "start";
            case RESOURCE_STOPPED -> "stop";
            case NODE_FENCED, FENCING_FAILED -> "fence";
            default -> ""; // later versions know more kinds
        };
    }

    private static void add(PDU pdu, int object, String text, int most) {
        byte[] bytes = cut(text.replaceAll("\\p{Cntrl}+", " ").strip(), most);
        if (bytes.length > 0) {
            pdu.add(new VariableBinding(new OID(OBJECTS).append(object).append(0), new OctetString(bytes)));
        }
    }

    /** So many bytes at most, and no half character. */
    static byte[] cut(String text, int most) {
        ByteBuffer out = ByteBuffer.allocate(most);
        StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text), out, true);
        return Arrays.copyOf(out.array(), out.position());
    }
}
