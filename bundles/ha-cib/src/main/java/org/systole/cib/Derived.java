package org.systole.cib;

import java.util.function.Function;

/**
 * A value that is computed once for each {@link Element}, and kept as long as that element. Successive versions of a
 * configuration share their unchanged objects, so only the changed ones are computed again. Keep an instance in a
 * constant. The function may read nothing but the element, and threads may call it twice.
 */
public final class Derived<T> {
    private final Function<Element, T> function;

    /** One of an element's values, with the link to the others. */
    record Value(Derived<?> kind, Object value, Value next) {}

    public Derived(Function<Element, T> function) {
        this.function = function;
    }

    /** The value for this element. */
    @SuppressWarnings("unchecked") // a value is stored with the instance that computed it
    public T of(Element element) {
        for (Value known = element.derived; known != null; known = known.next()) {
            if (known.kind() == this) {
                return (T) known.value();
            }
        }
        T value = function.apply(element);
        element.derived = new Value(this, value, element.derived);
        return value;
    }
}
