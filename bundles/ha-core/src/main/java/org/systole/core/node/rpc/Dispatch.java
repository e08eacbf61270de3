package org.systole.core.node.rpc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.node.service.NodeServices;
import org.systole.core.replication.ReplicatedLog;
import org.systole.core.replication.ReplicatedLog.NotAccepted;
import org.systole.core.state.Entry;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.machine.Verdict;
import org.systole.core.transport.Messenger;

/**
 * Gets entries and questions to the leader, wherever it is, and tells honestly what came of them: only a refusal by
 * the log or the state is a no; everything else that is not a yes is unknown.
 */
public final class Dispatch implements NodeServices.Service {
    /** First byte of a message: what follows it. */
    public static final byte ENTRY = 'E';

    public static final byte VERB = 'V';
    public static final byte SEED = 'S';
    public static final byte CHECK = 'C';
    public static final byte CLOCK = 'T';
    public static final byte INDEX = 'Z';
    public static final byte PENDING = 'p';
    public static final byte PLANS = 'P';
    public static final byte KEYS = 'K';
    public static final byte OUTLIVE = 'O';
    public static final byte AUDIT = 'A';
    public static final byte REPORTS = 'R';
    public static final byte ALERTS = 'N';
    public static final byte STATUS = 'H';
    public static final byte JARS = 'J';
    public static final byte FILES = 'F';
    public static final byte INSPECT = 'I';
    public static final byte SETTINGS = 'G';
    public static final byte NOTIFIER = 'n';

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final NodeId self;
    private final ReplicatedLog log;
    private final Messenger messenger;
    private volatile Stamper stamper = new Stamper() {};

    /** Adds measured times to encoded entries. */
    public interface Stamper {
        /** Called on the node that makes the entry. */
        default byte[] submitted(Entry entry, byte[] encoded) {
            return encoded;
        }

        /** Called on the leader. */
        default byte[] proposed(byte[] encoded) {
            return encoded;
        }
    }

    public Dispatch(NodeId self, ReplicatedLog log, Messenger messenger) {
        this.self = self;
        this.log = log;
        this.messenger = messenger;
    }

    public void stampWith(Stamper next) {
        stamper = next;
    }

    /** Proposes the entry here if this node leads, else asks the leader to; refuses an unreadable one. Never fails. */
    public CompletableFuture<Submission> submit(Entry entry) {
        byte[] bytes = stamper.submitted(entry, EntryCodec.encode(entry));
        try {
            EntryCodec.decode(bytes);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(
                    new Submission(How.REFUSED, Verdict.INVALID_ENTRY + e.getMessage()));
        }
        Optional<NodeId> leader = log.leadership().leader();
        if (log.leadership().self()) {
            return propose(bytes);
        }
        if (leader.isEmpty() || leader.get().equals(self)) {
            return CompletableFuture.completedFuture(
                    new Submission(How.REFUSED, "the cluster currently has no leader"));
        }
        return messenger
                .ask(leader.get(), prefixed(ENTRY, bytes), TIMEOUT)
                .thenApply(Dispatch::decode)
                .exceptionally(e -> new Submission(How.UNKNOWN, messageOf(e)));
    }

    /** Puts an entry of this or another node into the log. Never fails. */
    public CompletableFuture<Submission> propose(byte[] entry) {
        return log.propose(stamper.proposed(entry))
                .thenApply(c -> {
                    Verdict verdict = Verdict.decode(c.answer());
                    return new Submission(verdict.accepted() ? How.ACCEPTED : How.REFUSED, verdict.text());
                })
                .exceptionally(
                        e -> new Submission(cause(e) instanceof NotAccepted ? How.REFUSED : How.UNKNOWN, messageOf(e)));
    }

    /** Asks a node something that is no entry. */
    public CompletableFuture<byte[]> ask(NodeId node, byte kind, byte[] question, Duration timeout) {
        return messenger.ask(node, prefixed(kind, question), timeout);
    }

    public static byte[] prefixed(byte kind, byte[] bytes) {
        byte[] message = new byte[bytes.length + 1];
        message[0] = kind;
        System.arraycopy(bytes, 0, message, 1, bytes.length);
        return message;
    }

    public static byte[] encode(Submission submission) {
        return (submission.how() + "\n" + submission.text()).getBytes(StandardCharsets.UTF_8);
    }

    private static Submission decode(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        int line = text.indexOf('\n');
        return new Submission(How.valueOf(text.substring(0, line)), text.substring(line + 1));
    }

    static Throwable cause(Throwable e) {
        return e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
    }

    public static String messageOf(Throwable e) {
        Throwable cause = cause(e);
        return cause instanceof IOException || cause.getMessage() != null
                ? String.valueOf(cause.getMessage())
                : cause.toString();
    }

    @Override
    public void register(NodeServices services) {
        services.onRequest(ENTRY, (from, body) -> propose(body).thenApply(Dispatch::encode));
    }
}
