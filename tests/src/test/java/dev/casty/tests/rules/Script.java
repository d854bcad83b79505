package dev.casty.tests.rules;

import static java.time.Duration.ofMinutes;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The reactions of a test's actors to each message, and their observations. It outlives their processes. */
final class Script {
    /** The path and the constructor argument of each instance that has started. */
    final List<String> starts = new CopyOnWriteArrayList<>();

    /** The text of each message whose handler was called, including failed attempts. */
    final List<String> attempts = new CopyOnWriteArrayList<>();

    /** The requests that the external system has accepted, and their delivery ids. */
    final List<String> calls = new CopyOnWriteArrayList<>();

    final List<String> callIds = new CopyOnWriteArrayList<>();

    /** The texts whose handlers throw. */
    final Set<String> failing = ConcurrentHashMap.newKeySet();

    /** A {@link Teller}'s reaction to each text. */
    final Map<String, Consumer<TellerContext>> reactions = new ConcurrentHashMap<>();

    /** The results of {@link Provider.Async}, by its text. */
    final Map<String, CompletionStage<Teller.Note>> stages = new ConcurrentHashMap<>();

    volatile Consumer<TellerContext> onStart = ctx -> {};

    void attempt(String text) {
        attempts.add(text);
        if (failing.contains(text)) {
            throw new IllegalStateException(text + " has failed");
        }
    }

    int attemptsOf(String text) {
        return Collections.frequency(attempts, text);
    }

    /** Runs an action in one of a teller's handlers, and waits for its commit. */
    void run(TellerRef teller, Consumer<TellerContext> action) {
        var name = "action " + reactions.size();
        reactions.put(name, action);
        teller.ask(new Teller.Run(name), ofMinutes(1));
    }
}
