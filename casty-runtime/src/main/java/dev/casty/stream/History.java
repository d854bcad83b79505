package dev.casty.stream;

import dev.casty.query.InvalidQueryException;
import dev.casty.query.Page;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The logged events of one actor, including those of its deleted incarnations. Reading doesn't activate the actor. The
 * methods block, and throw a {@link dev.casty.journal.JournalException} if the log can't be read. Immutable.
 *
 * <p>Events of a class that this release doesn't have, as after a rollback, are omitted, and a warning is logged. A
 * page may therefore be short or empty although more pages follow.
 *
 * @param <E> the type in the emitter's {@link dev.casty.annotation.Emits} annotation
 * @since 0.1.0
 */
public interface History<E> {
    /** Returns this history in reverse order. By default, the oldest event comes first. */
    History<E> newestFirst();

    /** Returns the first page. */
    default Page<Logged<E>> page(int size) {
        return page(size, "");
    }

    /**
     * Returns the page that a token refers to, or the first one if the token is empty.
     *
     * @throws InvalidQueryException if the size is not from 1 to {@value Page#MAX_SIZE}, or the token is not from this
     *     history
     */
    Page<Logged<E>> page(int size, String token);

    /** Returns all events. The stream reads them a page at a time, as it is consumed. */
    default Stream<Logged<E>> stream() {
        return Stream.iterate(
                        Optional.of(page(Page.MAX_SIZE)),
                        Optional::isPresent,
                        last -> last.filter(each -> !each.isLast()).map(each -> page(Page.MAX_SIZE, each.next())))
                .flatMap(each -> each.orElseThrow().items().stream());
    }
}
