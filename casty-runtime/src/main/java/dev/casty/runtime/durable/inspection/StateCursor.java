package dev.casty.runtime.durable.inspection;

import dev.casty.journal.Entry;
import dev.casty.journal.KeyPage;
import dev.casty.journal.Stored;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A position in a scan of stored states, which holds one page of keys and one {@link ReadWindow} of states at a time. A
 * step returns a new cursor, so a step that fails or is abandoned skips nothing.
 *
 * @param pages lists the wanted keys of the page at a journal's cursor
 * @param unread the rest of the current page
 * @param nextPage the journal's cursor, or null after the last page
 */
public record StateCursor(
        Function<String, CompletableFuture<KeyPage>> pages,
        Function<String, CompletableFuture<Stored>> reader,
        ReadWindow window,
        List<String> unread,
        @Nullable String nextPage) {
    /** The states that one step has read, which are none if it has listed a page, and the position after them. */
    public record Step(SequencedMap<String, List<Entry>> states, StateCursor rest) {}

    /** Returns the position before the first page. */
    public static StateCursor start(
            Function<String, CompletableFuture<KeyPage>> pages,
            Function<String, CompletableFuture<Stored>> reader,
            int maxConcurrentReads) {
        return new StateCursor(pages, reader, new ReadWindow(maxConcurrentReads), List.of(), "");
    }

    public boolean isAtEnd() {
        return unread.isEmpty() && nextPage == null;
    }

    /** Reads the next states, or lists the next page. The future may complete on a journal's thread. */
    public CompletableFuture<Step> next() {
        if (unread.isEmpty() && nextPage != null) {
            return pages.apply(nextPage)
                    .thenApply(page ->
                            new Step(new LinkedHashMap<>(), at(page.keys(), page.isLast() ? null : page.next())));
        }
        var keys = unread.subList(0, Math.min(window.size(), unread.size()));
        var reads = keys.stream().map(reader).toList();
        return CompletableFuture.allOf(reads.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> {
                    var states = new LinkedHashMap<String, List<Entry>>();
                    for (int at = 0; at < keys.size(); at++) {
                        states.put(keys.get(at), reads.get(at).join().entries());
                    }
                    states.values().forEach(window::record);
                    return new Step(states, at(unread.subList(keys.size(), unread.size()), nextPage));
                });
    }

    private StateCursor at(List<String> keys, @Nullable String page) {
        return new StateCursor(pages, reader, window, keys, page);
    }
}
