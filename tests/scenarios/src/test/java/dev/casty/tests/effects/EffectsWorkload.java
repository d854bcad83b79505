package dev.casty.tests.effects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.Scope;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A workload of clerks and their ledger, which tracks the submitted tasks and checks their effects. */
final class EffectsWorkload {
    static final int CLERKS = 3;
    private static final int TASKS = 3;
    private static final int MAX_SECONDS = 40;
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(20);
    /** The start time of every simulation. */
    private static final Instant START_TIME = Instant.ofEpochMilli(1_000_000_000_000L);

    private final SplittableRandom random;
    private final @Nullable Scope scope;

    /** For each clerk, the tasks that must have taken effect. The {@code unknown} tasks may have. */
    private final List<List<Integer>> acknowledged = lists();

    private final List<List<Integer>> unknown = lists();
    private int tasks;

    EffectsWorkload(SplittableRandom random, @Nullable Scope scope) {
        this.random = random;
        this.scope = scope;
    }

    private static List<List<Integer>> lists() {
        var lists = new ArrayList<List<Integer>>();
        for (int clerk = 0; clerk < CLERKS; clerk++) {
            lists.add(new ArrayList<>());
        }
        return lists;
    }

    LedgerRef ledger(ActorSystem system) {
        var spec = LedgerRef.spec();
        return system.actor("ledger", scope == null ? spec : spec.scope(scope));
    }

    private ClerkRef clerk(ActorSystem system, int number) {
        var spec = ClerkRef.spec(name(number), ledger(system));
        return system.actor(name(number), scope == null ? spec : spec.scope(scope));
    }

    private static String name(int clerk) {
        return "clerk-" + clerk;
    }

    /** Starts every clerk's repeating reminder. */
    void open(ActorSystem system) {
        for (int clerk = 0; clerk < CLERKS; clerk++) {
            clerk(system, clerk).ask(new Clerk.Begin(START_TIME), ASK_TIMEOUT);
        }
    }

    /** Submits a task to a random clerk. */
    void task(ActorSystem system, Duration now) {
        int clerk = random.nextInt(CLERKS);
        int number = ++tasks;
        var due = START_TIME.plusSeconds(now.toSeconds() + random.nextInt(MAX_SECONDS));
        boolean isSound = random.nextInt(5) > 0;
        try {
            clerk(system, clerk).ask(new Clerk.Task(number, due, isSound), ASK_TIMEOUT);
            acknowledged.get(clerk).add(number);
        } catch (AskException _) {
            if (isSound) {
                unknown.get(clerk).add(number);
            }
        }
    }

    /** Submits a few tasks through node 0, and advances the clock by a few seconds after each. */
    void work(ClusterSimulation cluster) {
        for (int task = 0; task < TASKS; task++) {
            task(cluster.node(0), cluster.now());
            cluster.advance(Duration.ofMillis(random.nextInt(12_000)));
        }
    }

    /** Submits a task to each clerk and checks that it has all its effects, ignoring earlier entries. */
    void checkNewWork(ClusterSimulation cluster) {
        var system = cluster.node(0);
        var before = ledger(system).ask(new Ledger.Look(), ASK_TIMEOUT).entries();
        for (int clerk = 0; clerk < CLERKS; clerk++) {
            var due = START_TIME.plus(cluster.now()).plusSeconds(5);
            clerk(system, clerk).ask(new Clerk.Task(++tasks, due, true), ASK_TIMEOUT);
        }
        cluster.advance(Duration.ofSeconds(90));
        var after = ledger(system).ask(new Ledger.Look(), ASK_TIMEOUT).entries();
        for (int clerk = 0; clerk < CLERKS; clerk++) {
            assertThat(clerk(system, clerk).ask(new Clerk.Look(), ASK_TIMEOUT).plans())
                    .as(name(clerk))
                    .isEmpty();
            assertThat(after.getOrDefault(name(clerk), 0) - before.getOrDefault(name(clerk), 0))
                    .as(name(clerk))
                    .isEqualTo(3);
        }
    }

    private static int roundsUntil(Duration time) {
        return (int) time.dividedBy(Clerk.INTERVAL) + 1;
    }

    /** Checks the ledger before asking any clerk, because pending work alone must have reactivated the clerks. */
    void check(ActorSystem system, Supplier<Duration> now) {
        var booked = ledger(system).ask(new Ledger.Look(), ASK_TIMEOUT);
        assertThat(booked.mistakes()).isEmpty();
        for (int clerk = 0; clerk < CLERKS; clerk++) {
            int roundsBefore = roundsUntil(now.get());
            var books = clerk(system, clerk).ask(new Clerk.Look(), ASK_TIMEOUT);
            assertThat(books.mistakes()).as(name(clerk)).isEmpty();
            assertThat(books.plans()).as(name(clerk)).isEmpty();
            assertThat(books.entries())
                    .as(name(clerk))
                    .isEqualTo(3 * books.tasks().size());
            assertThat(booked.entries().getOrDefault(name(clerk), 0))
                    .as(name(clerk))
                    .isEqualTo(books.entries());
            assertThat(books.booked()).as(name(clerk)).isEqualTo(books.entries());
            assertThat(books.rounds()).as(name(clerk)).isBetween(roundsBefore, roundsUntil(now.get()));
            assertThat(books.tasks()).as(name(clerk)).doesNotHaveDuplicates().containsAll(acknowledged.get(clerk));
            var others = new ArrayList<>(books.tasks());
            others.removeAll(acknowledged.get(clerk));
            assertThat(unknown.get(clerk)).as(name(clerk)).containsAll(others);
        }
    }
}
