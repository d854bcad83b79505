package dev.casty.testkit;

import dev.casty.telemetry.SystemListener;
import dev.casty.testkit.seeds.Decisions;
import dev.casty.testkit.seeds.Kept;
import dev.casty.testkit.story.Story;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The state of one simulation run: its seed, random decisions, scheduler and trace. */
final class Run {
    /** Whether the run has a trace listener, and whether that listener records anything. */
    private enum Witnesses {
        NONE,
        FORGETFUL,
        ATTENTIVE
    }

    private final long seed;
    private final Decisions decisions;
    private final Witnesses witnesses;
    /** Volatile because the watchdog reads it. */
    private volatile @Nullable SimulationScheduler scheduler;

    private volatile @Nullable StandstillError abandonedWith;
    private @Nullable Story story;

    private Run(long seed, Decisions decisions, Witnesses witnesses) {
        this.seed = seed;
        this.decisions = decisions;
        this.witnesses = witnesses;
    }

    /** Creates a run without a listener. */
    static Run untold(long seed) {
        return new Run(seed, new Decisions(Kept.ALL), Witnesses.NONE);
    }

    /** Creates a run with a listener, so that it has the same schedule whether or not it records a trace. */
    static Run observed(long seed, Decisions decisions, boolean isTraced) {
        return new Run(seed, decisions, isTraced ? Witnesses.ATTENTIVE : Witnesses.FORGETFUL);
    }

    long seed() {
        return seed;
    }

    Decisions decisions() {
        return decisions;
    }

    /** Makes the current thread the driver of the simulation, if there is one. */
    void driveFromHere(boolean isInterruptible) {
        var current = scheduler;
        if (current != null && !isAbandoned()) {
            current.driveFromHere(isInterruptible);
        }
    }

    /** Fails the run without waiting for its threads. Safe to call from any thread. */
    void abandon(StandstillError reason) {
        if (!isAbandoned()) {
            abandonedWith = reason;
            var current = scheduler;
            if (current != null) {
                current.abandon(reason);
            }
        }
    }

    boolean isAbandoned() {
        var current = scheduler;
        return abandonedWith != null || (current != null && current.isAbandoned());
    }

    /** Returns the failure that the test kit itself has detected, such as a stall or a fake's assertion error. */
    @Nullable
    AssertionError failure() {
        var current = scheduler;
        return abandonedWith != null || current == null ? abandonedWith : current.failure();
    }

    /** Creates the run's scheduler and trace. */
    SimulationScheduler begin(SplittableRandom random) {
        var begun = new SimulationScheduler(random, decisions);
        scheduler = begun;
        if (witnesses != Witnesses.NONE) {
            story = new Story(begun::now, witnesses == Witnesses.ATTENTIVE);
        }
        return begun;
    }

    /** Returns null if the simulation hasn't started. */
    @Nullable
    SimulationScheduler scheduler() {
        return scheduler;
    }

    /** Returns the trace listeners for one system. {@code place} is appended to its actors' paths in the trace. */
    List<SystemListener> witnesses(String place) {
        return story == null ? List.of() : List.of(story.witness(place));
    }

    /** Adds an event that occurs outside any actor system, such as an injected fault, to the trace. */
    void note(String text) {
        if (story != null) {
            story.note(text);
        }
    }

    /** Returns the formatted trace, which is empty if the simulation hasn't started. */
    String tell() {
        return story == null ? "" : story.tell();
    }

    /** Describes the nondeterministic calls in the classes of the run's actors. */
    List<String> blindSpots() {
        return story == null ? List.of() : story.blindSpots();
    }
}
