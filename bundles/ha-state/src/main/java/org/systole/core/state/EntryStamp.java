package org.systole.core.state;

import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The times that accompany an entry. Only {@code OutageRecorder} reads them. They are
 * the first attributes of the entry's element, so that the leader can add its own without parsing the entry.
 *
 * @param millis the leader's cluster time when it appended the entry, in milliseconds since the epoch
 * @param monotonicMillis the leader's monotonic clock at that moment; it reveals steps of the cluster time
 * @param silentMillis for how long the node or resource that the entry is about had shown no sign of life
 */
public record EntryStamp(long millis, OptionalLong monotonicMillis, long silentMillis) {
    private static final int MAX_HEAD_BYTES = 128;
    private static final Pattern HEAD =
            Pattern.compile("<[a-z-]+(?: ms=\"(\\d{1,18})\" mono=\"(-?\\d{1,18})\")?(?: silent=\"(\\d{1,18})\")?");

    /** Reads the stamp of an encoded entry. An entry without one has only its time in seconds. */
    public static EntryStamp of(byte[] encoded, Entry entry) {
        Matcher head = head(encoded);
        if (!head.lookingAt() || head.group(1) == null) {
            return new EntryStamp(entry.at() * 1000, OptionalLong.empty(), silentMillis(encoded));
        }
        return new EntryStamp(
                Long.parseLong(head.group(1)), OptionalLong.of(Long.parseLong(head.group(2))), silentMillis(encoded));
    }

    /** What {@link #withSilence} has added; 0 for nothing. */
    public static long silentMillis(byte[] encoded) {
        Matcher head = head(encoded);
        return head.lookingAt() && head.group(3) != null ? Long.parseLong(head.group(3)) : 0;
    }

    /** For the node that submits an entry. */
    public static byte[] withSilence(byte[] encoded, long silentMillis) {
        return silentMillis <= 0 ? encoded : inserted(encoded, " silent=\"" + silentMillis + "\"");
    }

    /** For the leader. */
    public static byte[] withTime(byte[] encoded, long millis, long monotonicMillis) {
        return inserted(encoded, " ms=\"" + Math.max(0, millis) + "\" mono=\"" + monotonicMillis + "\"");
    }

    private static Matcher head(byte[] encoded) {
        return HEAD.matcher(
                new String(encoded, 0, Math.min(MAX_HEAD_BYTES, encoded.length), StandardCharsets.ISO_8859_1));
    }

    private static byte[] inserted(byte[] encoded, String attributes) {
        int end = 0;
        while (end < encoded.length && encoded[end] != ' ') {
            end++;
        }
        byte[] added = attributes.getBytes(StandardCharsets.US_ASCII);
        byte[] result = new byte[encoded.length + added.length];
        System.arraycopy(encoded, 0, result, 0, end);
        System.arraycopy(added, 0, result, end, added.length);
        System.arraycopy(encoded, end, result, end + added.length, encoded.length - end);
        return result;
    }
}
