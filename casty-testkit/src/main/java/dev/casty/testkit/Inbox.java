package dev.casty.testkit;

import dev.casty.testkit.lookup.MessageNames;
import dev.casty.testkit.scheduler.SimulationScheduler;
import dev.casty.testkit.trace.Redaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * A record of received messages, with assertions that consume them in order. Each {@code expect} method runs the
 * simulation until the next message arrives, and advances virtual time no further than that. All timeouts are in
 * virtual time.
 *
 * @param <M> the message type
 * @since 0.1.0
 */
public abstract sealed class Inbox<M> permits Probe, EventProbe, Fake, EventInbox {
    /** The default timeout, which equals the simulation's ask timeout. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    /** The number of earlier messages that an assertion error shows. */
    private static final int MAX_MESSAGES_SHOWN = 10;

    final SimulationScheduler scheduler;
    private final List<M> received = new ArrayList<>();
    private int next;

    Inbox(SimulationScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** The name used in assertion errors, such as {@code /bank}. */
    abstract String name();

    final void add(M message) {
        received.add(message);
        scheduler.wakeDriver();
    }

    /** Returns all messages received so far, in order, including consumed ones. Doesn't run the simulation. */
    public final List<M> received() {
        return List.copyOf(received);
    }

    /** Returns the {@linkplain #received() received messages} of the given type. */
    public final <T extends M> List<T> received(Class<T> type) {
        Objects.requireNonNull(type, "type");
        return received.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /**
     * Consumes and returns the next message, which must be of the given type and arrive within 5 s.
     *
     * @throws AssertionError if no message arrives in time, or if it has a different type
     */
    public final <T extends M> T expect(Class<T> type) {
        return expect(type, DEFAULT_TIMEOUT);
    }

    /**
     * Consumes and returns the next message, which must be of the given type.
     *
     * @param within the maximum virtual time to wait
     * @throws AssertionError if no message arrives in time, or if it has a different type
     */
    public final <T extends M> T expect(Class<T> type, Duration within) {
        var expected = MessageNames.anyOf(Objects.requireNonNull(type, "type"));
        var message = take(expected, within);
        if (!type.isInstance(message)) {
            throw unexpected(expected, message);
        }
        return type.cast(message);
    }

    /**
     * Consumes the next message, which must equal {@code expected} and arrive within 5 s.
     *
     * @throws AssertionError if no message arrives in time, or if it is a different one
     */
    public final void expect(M expected) {
        var text = Redaction.message(Objects.requireNonNull(expected, "expected"));
        var message = take(text, DEFAULT_TIMEOUT);
        if (!expected.equals(message)) {
            throw unexpected(text, message);
        }
    }

    /**
     * Skips messages until one of the given type arrives, and consumes and returns that message.
     *
     * @throws AssertionError if no such message arrives within 5 s in total
     */
    public final <T extends M> T skipTo(Class<T> type) {
        var expected = MessageNames.anyOf(Objects.requireNonNull(type, "type"));
        long end = scheduler.now() + DEFAULT_TIMEOUT.toNanos();
        while (true) {
            var message = take(expected, Duration.ofNanos(end - scheduler.now()));
            if (type.isInstance(message)) {
                return type.cast(message);
            }
        }
    }

    /**
     * Advances virtual time by {@code within}, and asserts that no message arrives.
     *
     * @throws AssertionError if a message arrives, or if an earlier message hasn't been consumed yet
     */
    public final void expectNothing(Duration within) {
        if (scheduler.await(within, () -> next < received.size())) {
            throw unexpected("nothing", received.get(next));
        }
    }

    private M take(String expected, Duration within) {
        if (!scheduler.await(within, () -> next < received.size())) {
            throw new AssertionError(name() + " expected " + expected + ", but got nothing within " + within.toMillis()
                    + " ms of virtual time" + recentMessages());
        }
        return received.get(next++);
    }

    private AssertionError unexpected(String expected, M message) {
        var text = Redaction.message(message);
        var hint = text.equals(expected) ? ", which differs in a value that is not shown" : "";
        return new AssertionError(name() + " expected " + expected + ", but got " + text + hint + recentMessages());
    }

    /** Lists the most recently consumed messages, which often explain a failure. */
    private String recentMessages() {
        int end = Math.min(next, received.size());
        if (end == 0) {
            return ". There were no earlier messages";
        }
        return received.subList(Math.max(0, end - MAX_MESSAGES_SHOWN), end).stream()
                .map(each -> "\n    " + Redaction.message(each))
                .collect(Collectors.joining("", ". Messages so far:", ""));
    }
}
