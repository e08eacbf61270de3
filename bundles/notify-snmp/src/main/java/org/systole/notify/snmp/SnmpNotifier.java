package org.systole.notify.snmp;

import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.osgi.service.component.annotations.Component;
import org.snmp4j.PDU;
import org.snmp4j.ScopedPDU;
import org.snmp4j.Snmp;
import org.snmp4j.Target;
import org.snmp4j.event.ResponseEvent;
import org.snmp4j.event.ResponseListener;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.smi.Address;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.UdpAddress;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.notify.Notifier;
import org.systole.support.DaemonThreads;

/** Sends each event to the station that is the recipient, as an inform request that it acknowledges, or as a trap. */
@Component(service = Notifier.class, property = Notifier.TYPE + "=snmp")
public final class SnmpNotifier implements Notifier {
    private static final Map<OID, String> REPORTS = Map.of(
            SnmpConstants.usmStatsUnknownUserNames, "unknown user; check user",
            SnmpConstants.usmStatsWrongDigests, "authentication failed; check auth_password and auth_protocol",
            SnmpConstants.usmStatsDecryptionErrors, "decryption failed; check priv_password and priv_protocol",
            SnmpConstants.usmStatsUnsupportedSecLevels,
                    "unsupported security level for this user; check priv_password");

    private final long begun = System.nanoTime();

    @Override
    public List<Parameter> parameters() {
        return Station.PARAMETERS;
    }

    @Override
    public List<String> choices(String parameter) {
        return Station.choices(parameter);
    }

    @Override
    public void validate(Request request) {
        var _ = Station.of(request);
    }

    @Override
    public Delivery deliver(Request request) throws InterruptedException {
        long end = System.nanoTime() + request.timeout().toNanos();
        try {
            Station station = Station.of(request);
            InetAddress address = within(
                    end,
                    CompletableFuture.supplyAsync(
                            () -> look(station.host()), DaemonThreads.perTask("systole-snmp-lookup")));
            try (Snmp snmp = Sessions.open(station)) {
                Target<UdpAddress> target = Sessions.target(station, new UdpAddress(address, station.port()));
                PDU pdu = station.user().isPresent() ? new ScopedPDU() : new PDU();
                pdu.setType(station.confirmed() ? PDU.INFORM : PDU.NOTIFICATION);
                Trap.fill(pdu, request.event(), (System.nanoTime() - begun) / 10_000_000);
                if (!station.confirmed()) {
                    snmp.send(pdu, target);
                    return new Delivery.Delivered();
                }
                return verdict(within(end, sent(snmp, pdu, target)), station);
            }
        } catch (IllegalArgumentException e) {
            return new Delivery.Refused(e.getMessage());
        } catch (TimeoutException | SocketTimeoutException e) {
            return silent(request.recipient());
        } catch (IOException e) {
            return new Delivery.TryAgain("cannot send to " + request.recipient() + ": " + e.getMessage());
        }
    }

    private static InetAddress look(String host) {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new CompletionException(new IOException("its host name cannot be resolved", e));
        }
    }

    private static <T> T within(long end, CompletableFuture<T> answer)
            throws IOException, TimeoutException, InterruptedException {
        try {
            return answer.get(Math.max(1, (end - System.nanoTime()) / 1_000_000), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException known) {
                throw known;
            }
            throw new IllegalStateException("sending a message failed unexpectedly", e.getCause());
        }
    }

    /** The answer; fails with a time-out where none comes although the message was repeated. */
    private static CompletableFuture<PDU> sent(Snmp snmp, PDU pdu, Target<UdpAddress> target) throws IOException {
        CompletableFuture<PDU> answer = new CompletableFuture<>();
        snmp.send(pdu, target, null, new ResponseListener() {
            @Override
            public <A extends Address> void onResponse(ResponseEvent<A> event) {
                snmp.cancel(event.getRequest(), this);
                if (event.getResponse() == null) {
                    answer.completeExceptionally(new SocketTimeoutException("no acknowledgement"));
                } else {
                    answer.complete(event.getResponse());
                }
            }
        });
        return answer;
    }

    private static Delivery verdict(PDU answer, Station station) {
        if (answer.getType() == PDU.REPORT) {
            OID about = answer.size() > 0 ? answer.get(0).getOid() : new OID();
            return new Delivery.Refused(
                    station + " rejected the message: " + REPORTS.getOrDefault(about, "it reports " + about));
        }
        return answer.getErrorStatus() == PDU.noError
                ? new Delivery.Delivered()
                : new Delivery.Refused(station + " rejected the message: " + answer.getErrorStatusText());
    }

    private static Delivery silent(String recipient) {
        return new Delivery.TryAgain(
                recipient + " did not acknowledge the message; check that it is listening and accepts informs: a wrong"
                        + " community, user or passphrase also causes a timeout");
    }
}
