package market;

import static dev.casty.tests.stored.reader.Check.soon;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Stands for external services, and lets a check see what actors have done without activating them. Thread-safe. */
final class World {
    /** The ids with which handlers were invoked. The writer stores them with the data. */
    final Map<String, String> facts = new ConcurrentSkipListMap<>();

    final AtomicInteger unluckyAttempts = new AtomicInteger();

    /** Ends the failures that the reader begins with. */
    volatile boolean isRepaired;

    private final boolean isWriting;
    private final Map<String, CopyOnWriteArrayList<String>> steps = new ConcurrentHashMap<>();

    World(boolean isWriting) {
        this.isWriting = isWriting;
    }

    /** Records an attempt, and fails it while the data is written. */
    void fail(String what, String id) {
        facts.putIfAbsent(what, id);
        if (isWriting) {
            throw new IllegalStateException("not yet");
        }
    }

    /** Records an attempt, and blocks it until the writing process is killed. */
    void block(String what, String id) {
        facts.putIfAbsent(what, id);
        if (isWriting) {
            new CompletableFuture<Void>().join();
        }
    }

    void addStep(String saga, String step) {
        steps.computeIfAbsent(saga, _ -> new CopyOnWriteArrayList<>()).addIfAbsent(step);
    }

    /** Returns the external steps of a saga that have succeeded in this process, without repetitions. */
    List<String> steps(String saga) {
        return List.copyOf(steps.getOrDefault(saga, new CopyOnWriteArrayList<>()));
    }

    void await(String... names) throws Exception {
        soon(
                "the handlers that have not run",
                List.of(),
                () -> Stream.of(names).filter(each -> !facts.containsKey(each)).toList());
    }
}
