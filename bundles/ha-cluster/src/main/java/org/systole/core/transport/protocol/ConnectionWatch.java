package org.systole.core.transport.protocol;

import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jgroups.Address;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.protocols.FD_SOCK2.FdHeader;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.Util;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects within milliseconds that the next member of the view has exited, by a TCP connection that carries no data.
 * It only raises a suspicion, which {@link SuspectVerification} checks with authenticated messages.
 */
public final class ConnectionWatch extends FD_SOCK2 {
    private static final Logger logger = LoggerFactory.getLogger(ConnectionWatch.class);

    private final Predicate<Address> relayed;
    private final Consumer<Address> strayBytes;
    private ExitWatchServer server;
    private ExitWatchClient client;
    private volatile Consumer<List<Address>> closed = members -> {};
    private volatile Optional<String> problem = Optional.empty();

    /** @param strayBytes gets the address of whoever sends anything on a connection */
    public ConnectionWatch(Predicate<Address> relayed, Consumer<Address> strayBytes) {
        this.relayed = relayed;
        this.strayBytes = strayBytes;
        setId(ClassConfigurator.getProtocolId(FD_SOCK2.class)); // the same messages
        // A repeated suspicion would be outdated. If the first message is lost, the missing keepalives are noticed.
        setSuspectMsgInterval(TimeUnit.DAYS.toMillis(365));
    }

    @Override
    public void start() throws Exception {
        timer = getTransport().getTimer();
        InetSocketAddress own = portOf(local_addr).orElseThrow();
        try {
            server = new ExitWatchServer(own, sender -> strayBytes.accept(new IpAddress(sender)));
        } catch (BindException e) {
            problem = Optional.of("TCP port " + own.getPort() + " cannot be used (" + e.getMessage()
                    + "), so a crash of this node is detected only after deadtime");
            logger.warn("SY-1133 {}", problem.get());
        }
        client = new ExitWatchClient(bind_addr, this::portOf, this::exited);
    }

    public Optional<String> problem() {
        return problem;
    }

    private Optional<InetSocketAddress> portOf(Address member) {
        return getPhysicalAddresses(member).stream()
                .findFirst()
                .map(address -> new InetSocketAddress(address.getIpAddress(), address.getPort()));
    }

    /** The listener gets the members whose connection some member has seen closed. It must not block. */
    public void onClosed(Consumer<List<Address>> listener) {
        closed = listener;
    }

    @Override
    protected void suspect(Collection<Address> suspects) {
        if (suspects != null) {
            closed.accept(List.copyOf(suspects));
        }
        super.suspect(suspects);
    }

    private void exited(Address member) {
        if (!shutting_down && members.contains(member) && !relayed.test(member)) {
            broadcastSuspectMessage(new ArrayList<>(List.of(member))); // JGroups modifies the list
        }
    }

    @Override
    protected void connectToNextPingDest(Address unused) {
        client.watch(members.size() > 1 ? members.getNext(local_addr) : null);
    }

    @Override
    protected void closeConnectionToPingDest() {
        client.watch(null);
    }

    /**
     * Ignores suspicions from outside the view. A node that resumes after its exclusion finds its connections closed,
     * and a healthy member would have only a fraction of {@code deadtime} to disprove its report.
     */
    @Override
    protected Object handle(FdHeader header, Address sender) {
        return members.contains(sender) ? super.handle(header, sender) : null;
    }

    @Override
    public void stop() {
        Util.close(client, server);
        super.stop();
    }
}
