package org.systole.web.show;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.systole.support.Json;

/** What one page has been told, so that it is told only what is new. */
final class Changes {
    private Map<String, String> told = new HashMap<>();

    /** The parts that are new or different, and the names of those that are gone. */
    Map<String, Object> to(Map<String, String> now) {
        Map<String, Object> parts = new TreeMap<>();
        now.forEach((name, json) -> {
            if (!json.equals(told.get(name))) {
                parts.put(name, new Json.Raw(json));
            }
        });
        List<String> gone = new ArrayList<>(told.keySet());
        gone.removeAll(now.keySet());
        told = now;
        return Json.object("parts", parts, "gone", gone);
    }
}
