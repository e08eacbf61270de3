package org.systole.core.node.alert;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.Notifier.Delivery;
import org.systole.api.notify.Notifier.Request;
import org.systole.core.command.TestMessages.Told;

/** The wire format of {@link AlertForwarding}: a sequence of strings, each preceded by its length in bytes. */
final class AlertMessage {
    private AlertMessage() {}

    static final class Writer {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        Writer text(Object... values) {
            for (Object value : values) {
                byte[] text = value.toString().getBytes(StandardCharsets.UTF_8);
                bytes.writeBytes(
                        ByteBuffer.allocate(Integer.BYTES).putInt(text.length).array());
                bytes.writeBytes(text);
            }
            return this;
        }

        private Writer map(Map<String, String> map) {
            text(map.size());
            map.forEach((name, value) -> text(name, value));
            return this;
        }

        Writer request(Request request) {
            ClusterEvent event = request.event();
            text(event.id(), event.time(), event.kind().name(), event.node(), event.resource());
            text(event.title(), event.text()).map(event.details());
            return text(request.recipient()).map(request.parameters()).text(request.timeout());
        }

        Writer delivery(Delivery delivery) {
            if (delivery instanceof Delivery.TryAgain again) {
                return text("retry", again.reason(), again.after());
            }
            return delivery instanceof Delivery.Refused refused ? text("refused", refused.reason()) : text("delivered");
        }

        Writer results(List<Told> results) {
            text(results.size());
            results.forEach(told -> text(told.alert(), told.recipient(), told.delivered(), told.outcome()));
            return this;
        }

        byte[] bytes() {
            return bytes.toByteArray();
        }
    }

    /** Each method throws a runtime exception if the message is malformed. */
    static final class Reader {
        private final ByteBuffer bytes;

        Reader(byte[] message) {
            this.bytes = ByteBuffer.wrap(message);
        }

        String text() {
            int length = bytes.remaining() < Integer.BYTES ? -1 : bytes.getInt();
            if (length < 0 || length > bytes.remaining()) {
                throw new IllegalArgumentException("the alert message is truncated");
            }
            byte[] text = new byte[length];
            bytes.get(text);
            return new String(text, StandardCharsets.UTF_8);
        }

        boolean flag() {
            return Boolean.parseBoolean(text());
        }

        private Map<String, String> map() {
            Map<String, String> map = new TreeMap<>();
            for (int left = Integer.parseInt(text()); left > 0; left--) {
                map.put(text(), text());
            }
            return map;
        }

        Request request() {
            ClusterEvent event = new ClusterEvent(
                    text(),
                    Instant.parse(text()),
                    ClusterEvent.Kind.valueOf(text()),
                    text(),
                    text(),
                    text(),
                    text(),
                    map());
            return new Request(event, text(), map(), Duration.parse(text()));
        }

        Delivery delivery() {
            String kind = text();
            return switch (kind) {
                case "delivered" -> new Delivery.Delivered();
                case "refused" -> new Delivery.Refused(text());
                case "retry" -> new Delivery.TryAgain(text(), Duration.parse(text()));
                default -> throw new IllegalArgumentException("unknown result of a delivery: " + kind);
            };
        }

        List<Told> results() {
            List<Told> results = new ArrayList<>();
            for (int left = Integer.parseInt(text()); left > 0; left--) {
                results.add(new Told(text(), text(), flag(), text()));
            }
            return results;
        }
    }
}
