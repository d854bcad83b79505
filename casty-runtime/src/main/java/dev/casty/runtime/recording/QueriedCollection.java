package dev.casty.runtime.recording;

import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A view of a collection whose {@code contains} calls a predicate, to observe {@code removeAll} and {@code retainAll}.
 */
final class QueriedCollection extends AbstractCollection<Object> {
    private final Collection<?> asked;
    private final Predicate<Object> contains;

    QueriedCollection(Collection<?> asked, Predicate<Object> contains) {
        this.asked = asked;
        this.contains = contains;
    }

    @Override
    @SuppressWarnings("NullAway") // an element may be null
    public boolean contains(@Nullable Object o) {
        return contains.test(o);
    }

    @Override
    @SuppressWarnings("unchecked") // the elements are only read
    public Iterator<Object> iterator() {
        return (Iterator<Object>) asked.iterator();
    }

    @Override
    public int size() {
        return asked.size();
    }
}
