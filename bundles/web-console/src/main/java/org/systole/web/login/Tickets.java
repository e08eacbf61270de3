package org.systole.web.login;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.systole.management.login.Logins;

/**
 * Says who has logged in, and until when, in a text that browsers keep. It is sealed, so that every node of the cluster
 * knows it again and none has to remember it; the seal breaks with the user's password.
 */
final class Tickets {
    private static final int MOST = 1000;
    private static final int RANDOM_BYTES = 12;
    private static final int PARTS = 5;
    private static final int MAX_LENGTH = 1024;

    /** What a ticket is good for. */
    enum Purpose {
        /** The cookie of a browser that has logged in. */
        LOGIN,
        /** A page that goes on at another node shows it there, once, for a cookie. */
        GOING_ON
    }

    /**
     * Who came in.
     *
     * @param until in seconds since the epoch
     * @param session the same in all tickets that derive from one login
     */
    record Ticket(String user, long until, String session) {
        Ticket(String user, long until) {
            this(user, until, UUID.randomUUID().toString());
        }
    }

    private final Logins logins;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    /** Those that were given back, until they would have ended by themselves. */
    private final Map<String, Boolean> ended = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
            return size() > MOST;
        }
    };

    Tickets(Logins logins, Clock clock) {
        this.logins = logins;
        this.clock = clock;
    }

    /** @return empty if the user has been removed meanwhile */
    Optional<String> issue(Purpose purpose, Ticket ticket) {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String open = base64.encodeToString(ticket.user().getBytes(StandardCharsets.UTF_8)) + "." + ticket.until() + "."
                + ticket.session() + "." + base64.encodeToString(bytes);
        return logins.seal(ticket.user(), purpose + " " + open).map(seal -> open + "." + seal);
    }

    /** What a ticket says, if it still counts. */
    Optional<Ticket> read(Purpose purpose, String text) {
        String[] parts = text.split("\\.", -1);
        if (text.length() > MAX_LENGTH
                || parts.length != PARTS
                || isEnded(parts[2])
                || !parts[1].matches("\\d{1,12}")
                || isEnded(text)) {
            return Optional.empty();
        }
        Optional<String> user = user(parts[0]);
        Optional<String> seal =
                user.flatMap(u -> logins.seal(u, purpose + " " + text.substring(0, text.lastIndexOf('.'))));
        long until = Long.parseLong(parts[1]);
        boolean counts = seal.isPresent()
                && same(seal.get(), parts[PARTS - 1])
                && clock.instant().getEpochSecond() < until
                && !logins.isLoggedOut(user.get(), parts[2], until);
        return counts ? Optional.of(new Ticket(user.get(), until, parts[2])) : Optional.empty();
    }

    private static Optional<String> user(String encoded) {
        try {
            return Optional.of(new String(Base64.getUrlDecoder().decode(encoded), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Takes as long whether or not they are. */
    static boolean same(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }

    private synchronized boolean isEnded(String text) {
        return ended.containsKey(text);
    }

    /** It does not count here any more. */
    synchronized void end(String text) {
        ended.put(text, true);
    }

    void logOut(Ticket ticket) {
        end(ticket.session());
        logins.logOut(ticket.user(), ticket.session(), ticket.until());
    }
}
