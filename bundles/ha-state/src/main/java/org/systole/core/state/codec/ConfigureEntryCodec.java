package org.systole.core.state.codec;

import java.util.List;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.core.state.Entry;

/** The stored form of {@link Entry.Configure}: the patch, followed by the secrets that come with it. */
final class ConfigureEntryCodec {
    private ConfigureEntryCodec() {}

    static Element write(Element empty, Entry.Configure entry) {
        return empty.with("user", entry.user())
                .with("client", entry.client())
                .with("reason", entry.reason())
                .withChildren(
                        Stream.concat(Stream.of(entry.patch()), entry.secrets().write())
                                .toList());
    }

    /** The element without its secrets. */
    static Element withPatchOnly(Element written) {
        List<Element> others = written.children().stream()
                .filter(child -> !child.name().equals("secret"))
                .toList();
        return written.withChildren(others);
    }
}
