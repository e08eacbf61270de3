package org.systole.core.state;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.systole.api.model.ResourceId;
import org.systole.core.state.operation.ResourceRecord;

/**
 * The records of one node: an immutable map in pages. A change makes one page anew and shares the others, so neither it
 * nor the question what has changed goes through thousands of records.
 */
public final class ResourceRecords extends AbstractMap<ResourceId, ResourceRecord>
        implements SortedMap<ResourceId, ResourceRecord> {
    /** A page with more is cut in two. */
    private static final int MOST = 64;

    private static final ResourceRecords NONE = new ResourceRecords(List.of(), 0);

    private final List<Page> pages;
    private final int size;

    private ResourceRecords(List<Page> pages, int size) {
        this.pages = pages;
        this.size = size;
    }

    /** Records that follow each other, one at least. */
    private static final class Page {
        private static final int KINDS = Unusual.values().length;

        private final TreeMap<ResourceId, ResourceRecord> records;
        private final ResourceId first;

        /** Looked for when it is asked; threads may look twice. */
        private final Found[] found = new Found[KINDS];

        private volatile List<String> agents;

        Page(TreeMap<ResourceId, ResourceRecord> records) {
            this.records = records;
            this.first = records.firstKey();
        }

        List<String> agents() {
            if (agents == null) {
                agents = records.values().stream()
                        .map(ResourceRecord::agent)
                        .distinct()
                        .toList();
            }
            return agents;
        }

        List<ResourceId> unusual(Unusual kind, ResourceFacts facts) {
            Found known = found[kind.ordinal()];
            if (known == null || (kind.dependsOnConfiguration() && known.by() != facts.identity())) {
                known = new Found(
                        facts.identity(),
                        records.entrySet().stream()
                                .filter(r -> kind.holds(facts, r.getKey(), r.getValue()))
                                .map(Map.Entry::getKey)
                                .toList());
                found[kind.ordinal()] = known;
            }
            return known.ids();
        }
    }

    private record Found(Object by, List<ResourceId> ids) {}

    public static ResourceRecords of(SortedMap<ResourceId, ResourceRecord> records) {
        if (records instanceof ResourceRecords already) {
            return already;
        }
        return records.isEmpty() ? NONE : new ResourceRecords(cut(new TreeMap<>(records)), records.size());
    }

    /** @param records nobody else's */
    private static List<Page> cut(TreeMap<ResourceId, ResourceRecord> records) {
        List<Page> pages = new ArrayList<>();
        while (records.size() > MOST) {
            TreeMap<ResourceId, ResourceRecord> half = new TreeMap<>();
            while (half.size() < MOST / 2) {
                Map.Entry<ResourceId, ResourceRecord> next = records.pollFirstEntry();
                half.put(next.getKey(), next.getValue());
            }
            pages.add(new Page(half));
        }
        if (!records.isEmpty()) {
            pages.add(new Page(records));
        }
        return pages;
    }

    /** The page that has the resource, or would get it. */
    private int place(ResourceId id) {
        int low = 0;
        int high = pages.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (pages.get(middle).first.compareTo(id) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    public ResourceRecords with(ResourceId id, ResourceRecord record) {
        if (pages.isEmpty()) {
            return of(new TreeMap<>(Map.of(id, record)));
        }
        int place = place(id);
        TreeMap<ResourceId, ResourceRecord> next = new TreeMap<>(pages.get(place).records);
        next.put(id, record);
        return replaced(place, next);
    }

    public ResourceRecords without(ResourceId id) {
        if (!containsKey(id)) {
            return this;
        }
        int place = place(id);
        TreeMap<ResourceId, ResourceRecord> next = new TreeMap<>(pages.get(place).records);
        next.remove(id);
        return replaced(place, next);
    }

    private ResourceRecords replaced(int place, TreeMap<ResourceId, ResourceRecord> next) {
        List<Page> all = new ArrayList<>(pages);
        int more = next.size() - all.remove(place).records.size();
        all.addAll(place, cut(next));
        return new ResourceRecords(all, size + more);
    }

    /** The resources whose record came, went, or is not the very same one. */
    SortedSet<ResourceId> changedSince(ResourceRecords before) {
        SortedSet<ResourceId> changed = new TreeSet<>();
        if (before == this) {
            return changed;
        }
        Iterator<Map.Entry<ResourceId, ResourceRecord>> earlier = before.outside(this);
        Iterator<Map.Entry<ResourceId, ResourceRecord>> later = outside(before);
        Map.Entry<ResourceId, ResourceRecord> was = next(earlier);
        Map.Entry<ResourceId, ResourceRecord> now = next(later);
        while (was != null || now != null) {
            int order = was == null ? 1 : now == null ? -1 : was.getKey().compareTo(now.getKey());
            if (order != 0 || was.getValue() != now.getValue()) {
                changed.add((order < 0 ? was : now).getKey());
            }
            was = order <= 0 ? next(earlier) : was;
            now = order >= 0 ? next(later) : now;
        }
        return changed;
    }

    private static <T> T next(Iterator<T> iterator) {
        return iterator.hasNext() ? iterator.next() : null;
    }

    /** The records on the pages that the other map does not share, in order. */
    private Iterator<Map.Entry<ResourceId, ResourceRecord>> outside(ResourceRecords other) {
        List<Map.Entry<ResourceId, ResourceRecord>> records = new ArrayList<>();
        for (Page page : pages) {
            if (other.pages.isEmpty() || other.pages.get(other.place(page.first)) != page) {
                records.addAll(page.records.entrySet());
            }
        }
        return records.iterator();
    }

    /** The agents of all records, some of them several times. */
    public List<String> agents() {
        return pages.stream().flatMap(page -> page.agents().stream()).toList();
    }

    SortedMap<ResourceId, ResourceRecord> unusual(Unusual kind, ResourceFacts facts) {
        SortedMap<ResourceId, ResourceRecord> all = new TreeMap<>();
        for (Page page : pages) {
            for (ResourceId id : page.unusual(kind, facts)) {
                all.put(id, page.records.get(id));
            }
        }
        return all;
    }

    @Override
    public ResourceRecord get(Object key) {
        return key instanceof ResourceId id && !pages.isEmpty()
                ? pages.get(place(id)).records.get(id)
                : null;
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public void forEach(BiConsumer<? super ResourceId, ? super ResourceRecord> action) {
        pages.forEach(page -> page.records.forEach(action));
    }

    @Override
    public Set<Map.Entry<ResourceId, ResourceRecord>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return size;
            }

            @Override
            public Iterator<Map.Entry<ResourceId, ResourceRecord>> iterator() {
                return new InOrder();
            }
        };
    }

    private final class InOrder implements Iterator<Map.Entry<ResourceId, ResourceRecord>> {
        private final Iterator<Page> further = pages.iterator();
        private Iterator<Map.Entry<ResourceId, ResourceRecord>> page = Collections.emptyIterator();

        @Override
        public boolean hasNext() {
            return page.hasNext() || further.hasNext();
        }

        @Override
        public Map.Entry<ResourceId, ResourceRecord> next() {
            if (!page.hasNext()) {
                page = further.next().records.entrySet().iterator();
            }
            return new SimpleImmutableEntry<>(page.next());
        }
    }

    @Override
    public Comparator<? super ResourceId> comparator() {
        return null; // the natural order
    }

    @Override
    public ResourceId firstKey() {
        return pages.iterator().next().first;
    }

    @Override
    public ResourceId lastKey() {
        return pages.listIterator(pages.size()).previous().records.lastKey();
    }

    @Override
    public SortedMap<ResourceId, ResourceRecord> subMap(ResourceId from, ResourceId to) {
        TreeMap<ResourceId, ResourceRecord> found = new TreeMap<>();
        for (int i = place(from); i < pages.size() && pages.get(i).first.compareTo(to) < 0; i++) {
            found.putAll(pages.get(i).records.subMap(from, to));
        }
        return of(found);
    }

    @Override
    public SortedMap<ResourceId, ResourceRecord> headMap(ResourceId to) {
        return of(new TreeMap<>(this).headMap(to));
    }

    @Override
    public SortedMap<ResourceId, ResourceRecord> tailMap(ResourceId from) {
        return of(new TreeMap<>(this).tailMap(from));
    }
}
