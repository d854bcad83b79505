package dev.casty.runtime.readmodel.keys;

import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.durable.inspection.ReadWindow;
import dev.casty.runtime.durable.inspection.ReservedFields;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.spi.ActorType;
import dev.casty.spi.KeyType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a class in a journal that this process reads directly: a local system's or a shared one. Each listed key
 * is also read, because the journal doesn't know whether its entries are a tombstone or belong to another class.
 *
 * @param scope the text that precedes an actor's name in its journal key
 * @param isState whether a key's entries are the state of an actor of the class
 */
public record JournalKeys(
        KeyType<?> key, OpenJournal journal, String scope, Predicate<List<Entry>> isState, BlockingReads reads)
        implements StoredKeys {

    /** Large, because a file journal visits all of its recently used keys for each page. */
    private static final int KEYS_PER_PAGE = 8192;

    private static final int MAX_CONCURRENT_READS = 128;

    /** Returns the keys of a class in the journal of a local system. */
    public static JournalKeys local(KeyType<?> key, OpenJournal journal, BlockingReads reads) {
        return new JournalKeys(key, journal, "/", entries -> isStateOf(key.type(), entries), reads);
    }

    private static boolean isStateOf(ActorType<?, ?> type, List<Entry> entries) {
        return !ReservedFields.isTombstone(entries) && type.stableName().equals(StoredState.typeOf(entries));
    }

    @Override
    public boolean hasState(String name) {
        return !withState(List.of(name), new ReadWindow(1)).isEmpty();
    }

    private List<String> withState(List<String> names, ReadWindow window) {
        var found = new ArrayList<String>();
        read(names, window, (name, entries) -> {
            if (isState.test(entries)) {
                found.add(name);
            }
        });
        return found;
    }

    private void read(List<String> names, ReadWindow window, BiConsumer<String, List<Entry>> reader) {
        var states = names.stream().map(name -> journal.readAsync(scope + name)).toList();
        for (int at = 0; at < names.size(); at++) {
            var entries = reads.await(states.get(at)).entries();
            window.record(entries);
            reader.accept(names.get(at), entries);
        }
    }

    /** Passes every name of the class to a reader, with whatever entries the journal has under it. Blocks. */
    public void forEachState(BiConsumer<String, List<Entry>> reader) {
        var listing = new Listing();
        Function<List<String>, Boolean> readAll = names -> {
            read(names, listing.window, reader);
            return true;
        };
        while (listing.next(readAll) != null) {
            // Each call reads one batch.
        }
    }

    @Override
    public Supplier<@Nullable List<String>> pages() {
        return new Listing()::next;
    }

    private final class Listing {
        private final ReadWindow window = new ReadWindow(MAX_CONCURRENT_READS);
        private List<String> unread = List.of();
        private @Nullable String cursor = "";

        @Nullable
        List<String> next() {
            return next(names -> withState(names, window));
        }

        /** Returns null at the end. If the reader throws, the next call gives it the same names. */
        <T> @Nullable T next(Function<List<String>, T> reader) {
            if (unread.isEmpty()) {
                if (cursor == null) {
                    return null;
                }
                var page = reads.await(journal.listKeys(scope + key.prefix(), cursor, KEYS_PER_PAGE));
                cursor = page.isLast() ? null : page.next();
                unread = page.keys().stream()
                        .map(each -> each.substring(scope.length()))
                        .filter(name -> key.parse(name) != null)
                        .toList();
            }
            var batch = unread.subList(0, Math.min(window.size(), unread.size()));

            var result = reader.apply(batch);
            unread = unread.subList(batch.size(), unread.size());
            return result;
        }
    }
}
