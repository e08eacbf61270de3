package org.systole.core.state;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.SortedMap;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.BiConsumer;

/**
 * An immutable sorted map for keys that rarely change. A lookup uses a hash table, which has no effect on the order.
 * Replacing a value copies one array, and shares the keys and the table.
 */
@SuppressWarnings("JdkObsolete") // the state needs no navigation
final class IndexedMap<K extends Comparable<K>, V> extends AbstractMap<K, V> implements SortedMap<K, V> {
    /** Spreads the hash codes of names that differ only in their last digit. */
    private static final int GOLDEN_RATIO = 0x9E3779B9;

    private final Object[] keys;
    private final Object[] values;

    /** Open addressing. A slot has the position of a key plus one, or 0. At least half of the slots are free. */
    private final int[] slots;

    private IndexedMap(Object[] keys, Object[] values, int[] slots) {
        this.keys = keys;
        this.values = values;
        this.slots = slots;
    }

    private IndexedMap(Object[] keys, Object[] values) {
        this(keys, values, new int[4 * Integer.highestOneBit(keys.length | 1)]);
        for (int position = 0; position < keys.length; position++) {
            slots[slotOf(keys[position])] = position + 1;
        }
    }

    static <K extends Comparable<K>, V> IndexedMap<K, V> of(SortedMap<K, V> map) {
        return map instanceof IndexedMap<K, V> indexed
                ? indexed
                : new IndexedMap<>(map.keySet().toArray(), map.values().toArray());
    }

    /** The slot that has the key, or would get it. */
    private int slotOf(Object key) {
        int last = slots.length - 1;
        int slot = (key.hashCode() * GOLDEN_RATIO) >>> Integer.numberOfLeadingZeros(last);
        while (slots[slot] != 0 && !keys[slots[slot] - 1].equals(key)) {
            slot = (slot + 1) & last;
        }
        return slot;
    }

    /** -1 for a missing key. */
    int positionOf(Object key) {
        return slots[slotOf(key)] - 1;
    }

    /** How many keys are less than this one. */
    private int rankOf(K key) {
        int found = Arrays.binarySearch(keys, key);
        return found < 0 ? -found - 1 : found;
    }

    @SuppressWarnings("unchecked") // only keys are stored there
    K keyAt(int position) {
        return (K) keys[position];
    }

    @SuppressWarnings("unchecked") // only values are stored there
    V valueAt(int position) {
        return (V) values[position];
    }

    /** Whether one map has come from the other by replacing values. */
    @SuppressWarnings("ReferenceEquality") // replacing a value keeps the same keys
    boolean sharesKeysWith(IndexedMap<K, V> other) {
        return keys == other.keys;
    }

    IndexedMap<K, V> with(K key, V value) {
        int position = positionOf(key);
        if (position < 0) {
            int rank = rankOf(key);
            return new IndexedMap<>(inserted(keys, rank, key), inserted(values, rank, value));
        }
        Object[] next = Arrays.copyOf(values, values.length);
        next[position] = value;
        return new IndexedMap<>(keys, next, slots);
    }

    IndexedMap<K, V> without(K key) {
        int position = positionOf(key);
        return position < 0 ? this : new IndexedMap<>(removed(keys, position), removed(values, position));
    }

    private static Object[] inserted(Object[] array, int position, Object element) {
        Object[] next = Arrays.copyOf(array, array.length + 1);
        System.arraycopy(array, position, next, position + 1, array.length - position);
        next[position] = element;
        return next;
    }

    private static Object[] removed(Object[] array, int position) {
        Object[] next = Arrays.copyOf(array, array.length - 1);
        System.arraycopy(array, position + 1, next, position, next.length - position);
        return next;
    }

    /** The entries from one position up to, but not including, another. */
    IndexedMap<K, V> slice(int from, int to) {
        return new IndexedMap<>(Arrays.copyOfRange(keys, from, to), Arrays.copyOfRange(values, from, to));
    }

    @Override
    public V get(Object key) {
        int position = positionOf(key);
        return position < 0 ? null : valueAt(position);
    }

    @Override
    public boolean containsKey(Object key) {
        return positionOf(key) >= 0;
    }

    @Override
    public int size() {
        return keys.length;
    }

    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        for (int position = 0; position < keys.length; position++) {
            action.accept(keyAt(position), valueAt(position));
        }
    }

    @Override
    @SuppressWarnings("unchecked") // only values are stored there
    public Collection<V> values() {
        return Collections.unmodifiableList((List<V>) Arrays.asList(values));
    }

    @Override
    public Set<K> keySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return keys.length;
            }

            @Override
            public boolean contains(Object key) {
                return containsKey(key);
            }

            @Override
            public Iterator<K> iterator() {
                return keyList().iterator();
            }

            // The default is not ordered, so a stream could give its results in any order.
            @Override
            public Spliterator<K> spliterator() {
                return keyList().spliterator();
            }
        };
    }

    @SuppressWarnings("unchecked") // only keys are stored there
    private List<K> keyList() {
        return (List<K>) (List<?>) Arrays.asList(keys);
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return keys.length;
            }

            @Override
            public Iterator<Map.Entry<K, V>> iterator() {
                return new Entries();
            }

            @Override
            public Spliterator<Map.Entry<K, V>> spliterator() {
                return Spliterators.spliterator(this, Spliterator.ORDERED);
            }
        };
    }

    private final class Entries implements Iterator<Map.Entry<K, V>> {
        private int position;

        @Override
        public boolean hasNext() {
            return position < keys.length;
        }

        @Override
        public Map.Entry<K, V> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            position++;
            return Map.entry(keyAt(position - 1), valueAt(position - 1));
        }
    }

    @Override
    public Comparator<? super K> comparator() {
        return null; // the natural order
    }

    @Override
    public K firstKey() {
        return keyList().getFirst();
    }

    @Override
    public K lastKey() {
        return keyList().getLast();
    }

    @Override
    public SortedMap<K, V> subMap(K from, K to) {
        return slice(rankOf(from), rankOf(to));
    }

    @Override
    public SortedMap<K, V> headMap(K to) {
        return slice(0, rankOf(to));
    }

    @Override
    public SortedMap<K, V> tailMap(K from) {
        return slice(rankOf(from), keys.length);
    }
}
