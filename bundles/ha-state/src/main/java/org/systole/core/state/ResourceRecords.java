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

    /** A Bloom filter of the IDs, so that a search through all nodes skips those with only a few other records. */
    private final long filter;

    private ResourceRecords(List<Page> pages, int size) {
        this.pages = pages;
        this.size = size;
        this.filter = size > Long.SIZE ? -1L : filterOf(pages);
    }

    private static long filterOf(List<Page> pages) {
        long filter = 0;
        for (Page page : pages) {
            for (int i = 0; i < page.records.size(); i++) {
                filter |= bitOf(page.records.keyAt(i));
            }
        }
        return filter;
    }

    private static long bitOf(ResourceId id) {
        return 1L << (id.hashCode() & (Long.SIZE - 1));
    }

    /** Records that follow each other, one at least. */
    private static final class Page {
        private static final int KINDS = Unusual.values().length;

        private final IndexedMap<ResourceId, ResourceRecord> records;
        private final ResourceId first;

        /** Looked for when it is asked; threads may look twice. */
        private final Found[] found = new Found[KINDS];

        private volatile List<String> agents;

        Page(IndexedMap<ResourceId, ResourceRecord> records) {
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
        return records.isEmpty() ? NONE : new ResourceRecords(cut(IndexedMap.of(records)), records.size());
    }

    private static List<Page> cut(IndexedMap<ResourceId, ResourceRecord> records) {
        List<Page> pages = new ArrayList<>();
        int from = 0;
        for (; records.size() - from > MOST; from += MOST / 2) {
            pages.add(new Page(records.slice(from, from + MOST / 2)));
        }
        if (!records.isEmpty()) {
            pages.add(new Page(from == 0 ? records : records.slice(from, records.size())));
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
        return replaced(place, pages.get(place).records.with(id, record));
    }

    public ResourceRecords without(ResourceId id) {
        if (!containsKey(id)) {
            return this;
        }
        int place = place(id);
        return replaced(place, pages.get(place).records.without(id));
    }

    private ResourceRecords replaced(int place, IndexedMap<ResourceId, ResourceRecord> next) {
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
        addChanged(before, changed);
        before.addChanged(this, changed);
        return changed;
    }

    /** Adds the resources whose record the other map lacks. It skips the pages that both share. */
    @SuppressWarnings("ReferenceEquality") // an unchanged record is the same object
    private void addChanged(ResourceRecords other, SortedSet<ResourceId> changed) {
        for (Page page : pages) {
            Page there = other.pages.isEmpty() ? null : other.pages.get(other.place(page.first));
            boolean sameKeys = there != null && there.records.sharesKeysWith(page.records);
            for (int i = 0; there != page && i < page.records.size(); i++) {
                ResourceId id = page.records.keyAt(i);
                if (page.records.valueAt(i) != (sameKeys ? there.records.valueAt(i) : other.get(id))) {
                    changed.add(id);
                }
            }
        }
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
        return key instanceof ResourceId id && (filter & bitOf(id)) != 0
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
