package dev.casty.tests.guarantees.execution;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.trace.Moment;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Collects the observations of a run. It lives outside the nodes, so crashes and rollbacks don't affect it.
 * Thread-safe.
 */
public final class Recorder {
    private static final int MAX_OBSERVATIONS = 20_000;
    private static final long MIN_SLICE_MILLIS = 250;
    private static final int MAX_SLICES = 32;

    private final Program program;
    private final LongSupplier millis;
    private final List<Observation> observations = new ArrayList<>();
    private final Map<Integer, Effect> effects = new HashMap<>();
    private int moments;
    private long clockOffsetMillis;

    Recorder(Program program, LongSupplier millis) {
        this.program = program;
        this.millis = millis;
    }

    public synchronized Moment now() {
        long now = millis.getAsLong();
        return new Moment(++moments, now, now + clockOffsetMillis);
    }

    /** Like {@link #now}, but shares the next moment's id. Some warnings are logged once in a JVM, and must not renumber a run. */
    synchronized Moment peek() {
        long now = millis.getAsLong();
        return new Moment(moments + 1, now, now + clockOffsetMillis);
    }

    synchronized void clockMoved(long byMillis) {
        clockOffsetMillis += byMillis;
    }

    public synchronized void add(Observation observation) {
        if (!isFull()) {
            observations.add(observation);
        }
    }

    /** Whether the run has produced so many observations that it must be caught in a loop. */
    public synchronized boolean isFull() {
        return observations.size() >= MAX_OBSERVATIONS;
    }

    /** Records a new effect and returns its id. Messages carry this id instead of their commands. */
    public synchronized int create(int origin, String sender, String receiver, Command.WithBody command) {
        var effect = new Effect(now(), origin, sender, receiver, command);
        effects.put(effect.id(), effect);
        add(effect);
        return effect.id();
    }

    public synchronized Effect effect(int id) {
        return effects.get(id);
    }

    /** Advances time in slices, so that a runaway program is abandoned before it has consumed much real time. */
    void advance(long totalMillis, Consumer<Duration> clock) {
        long slice = Math.max(MIN_SLICE_MILLIS, totalMillis / MAX_SLICES);
        long left = totalMillis;
        do {
            clock.accept(Duration.ofMillis(Math.min(slice, left)));
            requireRoom();
            left -= slice;
        } while (left > 0);
    }

    private synchronized void requireRoom() {
        if (isFull()) {
            var last = observations.subList(MAX_OBSERVATIONS - 4, MAX_OBSERVATIONS);
            throw new RunawayException("the run has " + MAX_OBSERVATIONS + " observations, which end in " + last);
        }
    }

    synchronized Trace trace() {
        requireRoom();
        return new Trace(program, List.copyOf(observations), now());
    }
}
