package dev.casty.runtime.readmodel.keys;

import dev.casty.journal.Entry;
import dev.casty.journal.KeyPage;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.send.TransactionBlock;
import dev.casty.runtime.durable.inspection.ReservedFields;
import dev.casty.runtime.durable.inspection.StateCursor;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.spi.ActorType;
import dev.casty.spi.KeyType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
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
        TransactionBlock.beforeQuery();
        return isState.test(reads.await(journal.readAsync(scope + name)).entries());
    }

    /** Passes every name of the class to a reader, with whatever entries the journal has under it. Blocks. */
    public void forEachState(BiConsumer<String, List<Entry>> reader) {
        for (var cursor = start(); !cursor.isAtEnd(); ) {
            var step = reads.await(cursor.next());
            step.states().forEach(reader);
            cursor = step.rest();
        }
    }

    @Override
    public Supplier<@Nullable List<String>> pages() {
        TransactionBlock.beforeQuery(); // a parallel stream may read its pages on other threads
        return new Supplier<>() {
            private StateCursor cursor = start();

            @Override
            public @Nullable List<String> get() {
                if (cursor.isAtEnd()) {
                    return null;
                }
                TransactionBlock.beforeQuery();
                var step = reads.await(cursor.next());
                step.states().values().removeIf(isState.negate());
                cursor = step.rest();
                return List.copyOf(step.states().keySet());
            }
        };
    }

    private StateCursor start() {
        return StateCursor.start(this::names, name -> journal.readAsync(scope + name), MAX_CONCURRENT_READS);
    }

    /** Waits for the page itself, so that its keys are not parsed on the journal's thread. */
    private CompletableFuture<KeyPage> names(String cursor) {
        var page = reads.await(journal.listKeys(scope + key.prefix(), cursor, KEYS_PER_PAGE));
        var names = page.keys().stream()
                .map(each -> each.substring(scope.length()))
                .filter(name -> key.parse(name) != null);
        return CompletableFuture.completedFuture(new KeyPage(names.toList(), page.next()));
    }
}
