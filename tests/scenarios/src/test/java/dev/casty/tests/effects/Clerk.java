package dev.casty.tests.effects;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Records each task in a {@link Ledger} immediately, and again from two reminders. Keeps a list of events that arrive
 * too often, too early or too late.
 */
@Actor
@Durable
final class Clerk {
    static final Duration INTERVAL = Duration.ofMinutes(1);

    /** A repeating reminder only moves backwards if the clock is set back by more than five minutes. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

    /** Sets reminders for {@code due}. If the task is not {@code sound}, the handler then fails. */
    record Task(int number, Instant due, boolean sound) {}

    /** The message of a one-time reminder. */
    record Due(String name) {}

    /** The message of the repeating reminder. */
    record Round() {}

    /** The ledger's confirmation of an entry. */
    record Booked(int number) {}

    record Begin(Instant first) {}

    record Look() {}

    /** A pending reminder. */
    record Plan(String name, Instant due) {}

    record Books(List<Integer> tasks, int entries, int booked, int rounds, List<Plan> plans, List<String> mistakes) {}

    private final String name;
    private final LedgerRef ledger;

    /** Pending reminders, in the order they were set. */
    List<Plan> plans = new ArrayList<>();

    List<Integer> tasks = new ArrayList<>();
    List<String> mistakes = new ArrayList<>();
    int entries;
    int booked;
    /** The number of distinct scheduled times from the first on. A clock that is set back adds earlier ones. */
    int rounds;

    Instant lastRound = Instant.EPOCH;
    Instant latestRound = Instant.EPOCH;
    int starts;

    Clerk(String name, LedgerRef ledger) {
        this.name = name;
        this.ledger = ledger;
    }

    /** Changes the state, so that the first journal entry after an activation has no new reminder or delivery. */
    @OnStart
    void start() {
        starts++;
    }

    @On
    void begin(Begin work, ClerkContext ctx) {
        latestRound = work.first().minusMillis(1);
        ctx.remindEvery("round", work.first(), INTERVAL, new Round());
    }

    @On
    void task(Task task, ClerkContext ctx) {
        tasks.add(task.number());
        plan(task.number() + "a", task.due(), ctx);
        plan(task.number() + "b", task.due(), ctx);
        plan(task.number() + "a", task.due(), ctx); // takes the place of the first
        book(ctx);
        if (!task.sound()) {
            throw new IllegalStateException("out of " + task);
        }
    }

    private void plan(String what, Instant due, ClerkContext ctx) {
        plans.removeIf(each -> each.name().equals(what));
        plans.add(new Plan(what, due));
        ctx.remind(what, due, new Due(what));
    }

    private void book(ClerkContext ctx) {
        ctx.deliverTo(ledger).send(new Ledger.Entry(name, ++entries, ctx.self()));
    }

    @On
    void due(Due due, ClerkContext ctx) {
        var next = plans.stream().min(Comparator.comparing(Plan::due)).orElse(null);
        if (next == null || !next.name().equals(due.name())) {
            mistakes.add(due.name() + " came, and not " + next);
        }
        plans.removeIf(each -> each.name().equals(due.name()));
        book(ctx);
    }

    @On
    void round(Round round, ClerkContext ctx) {
        var time = ctx.reminderTime().orElseThrow();
        boolean isClockCorrected = !time.isAfter(lastRound.minus(CLOCK_TOLERANCE));
        if (!lastRound.equals(Instant.EPOCH) && !isClockCorrected && !time.equals(lastRound.plus(INTERVAL))) {
            mistakes.add("the round of " + time + " followed that of " + lastRound);
        }
        lastRound = time;
        if (time.isAfter(latestRound)) {
            latestRound = time;
            rounds++;
        }
    }

    @On
    void booked(Booked entry) {
        if (entry.number() != ++booked) {
            mistakes.add("entry " + entry.number() + " was booked, and not " + booked);
        }
    }

    @On
    Books look(Look question) {
        return new Books(List.copyOf(tasks), entries, booked, rounds, List.copyOf(plans), List.copyOf(mistakes));
    }
}
