package org.systole.notify.webhook;

import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.osgi.service.component.annotations.Component;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.Notifier;
import org.systole.support.Json;
import org.systole.support.NetworkFailures;

/**
 * Posts each event as JSON to the URL that is the recipient. A site's own notifier of this type comes before it.
 */
@Component(
        service = Notifier.class,
        property = {Notifier.TYPE + "=webhook", "service.ranking:Integer=-100"})
public final class WebhookNotifier implements Notifier {
    /** Answers that say "later": a time-out, too early, too many requests. */
    private static final Set<Integer> LATER = Set.of(408, 425, 429);

    /** By the file that says whom to trust: a client has a thread, which ends only some time after it. */
    private final Map<Trust, HttpClient> clients = new ConcurrentHashMap<>();

    @Override
    public List<Parameter> parameters() {
        return Target.PARAMETERS;
    }

    @Override
    public List<String> choices(String parameter) {
        return parameter.equals("format") ? Format.choices() : List.of();
    }

    @Override
    public void validate(Request request) {
        String caFile = Target.of(request).caFile();
        if (!caFile.isEmpty()) {
            var _ = Trust.in(caFile).context();
        }
    }

    @Override
    public Delivery deliver(Request request) throws InterruptedException {
        try {
            Target target = Target.of(request);
            HttpClient client = clients.computeIfAbsent(Trust.in(target.caFile()), WebhookNotifier::client);
            return send(
                    client, message(target, request), target, request.timeout().toMillis());
        } catch (IllegalArgumentException e) {
            return new Delivery.Refused(e.getMessage());
        }
    }

    private static HttpClient client(Trust trust) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(Redirect.NEVER)
                .sslContext(trust.context())
                .build();
    }

    private static HttpRequest message(Target target, Request request) {
        String body = Json.SURROGATE_SAFE.write(target.format().body(request.event(), target.chat()));
        HttpRequest.Builder message = HttpRequest.newBuilder(target.url())
                .header("Content-Type", "application/json; charset=utf-8")
                .header("User-Agent", "Systole")
                .header("Idempotency-Key", key(request.event(), request.recipient()))
                .POST(BodyPublishers.ofString(body));
        return target.authorization().isEmpty()
                ? message.build()
                : message.header("Authorization", target.authorization()).build();
    }

    /** The same for the same event, whichever node sends it and however often. */
    private static String key(ClusterEvent event, String recipient) {
        try {
            String all = String.join(
                    "\n", event.id(), event.time().toString(), event.kind().key(), recipient);
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(all.getBytes(StandardCharsets.UTF_8));
            return "systole-" + HexFormat.of().formatHex(digest, 0, 12);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    private static Delivery send(HttpClient client, HttpRequest message, Target target, long limit)
            throws InterruptedException {
        CompletableFuture<HttpResponse<Void>> answer = client.sendAsync(message, BodyHandlers.discarding());
        try {
            return verdict(answer.get(Math.max(1, limit), TimeUnit.MILLISECONDS), target);
        } catch (TimeoutException e) {
            return new Delivery.TryAgain(target + " did not respond within " + limit + " ms");
        } catch (ExecutionException e) {
            return verdict(e.getCause(), target);
        } finally {
            answer.cancel(true);
        }
    }

    private static Delivery verdict(HttpResponse<Void> response, Target target) {
        int status = response.statusCode();
        if (status / 100 == 2) {
            return new Delivery.Delivered();
        }
        String reason = target + " responded with HTTP status " + status;
        if (status >= 500 || LATER.contains(status)) {
            return new Delivery.TryAgain(reason, RetryAfter.of(response.headers(), Instant.now()));
        }
        return new Delivery.Refused(reason
                + switch (status) {
                    case 401, 403 -> "; check user, password or token";
                    case 404, 410 -> "; check the URL, which may have been revoked";
                    case 400, 422 -> "; check the parameter format";
                    default -> status / 100 == 3 ? "; it has moved, so configure its new URL" : "";
                });
    }

    private static Delivery verdict(Throwable failure, Target target) {
        if (NetworkFailures.isUntrustedCertificate(failure)) {
            return new Delivery.Refused(
                    target + " has an untrusted certificate; put its CA certificate in ca_file, and use the host"
                            + " name in the server's certificate");
        }
        if (NetworkFailures.isTemporary(failure)) {
            return new Delivery.TryAgain(
                    target + " cannot be reached: " + failure.getClass().getSimpleName());
        }
        throw new IllegalStateException("posting a message failed unexpectedly", failure);
    }
}
