package dev.casty.tests.guarantees.schedules;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/** The times that the {@link Diary} has recorded for its schedules with and without {@code catchUp}. */
public record Runs(List<Instant> catchingUp, List<Instant> skipping) {
    public static final Duration PERIOD = Duration.ofMinutes(1);

    private static final int RUNS_PER_REFUSAL = 5;

    /** Whether the schedule with {@code catchUp} refuses this time, which must not end it. */
    static boolean isRefused(Instant time) {
        return time.getEpochSecond() / PERIOD.toSeconds() % RUNS_PER_REFUSAL == 0;
    }

    /** Whether both schedules have run for the latest time that was due at the given instant, or for a later one. */
    public boolean haveReached(Instant now) {
        var due = now.truncatedTo(ChronoUnit.MINUTES);
        return hasReached(catchingUp, isRefused(due) ? due.minus(PERIOD) : due) && hasReached(skipping, due);
    }

    private static boolean hasReached(List<Instant> times, Instant due) {
        return times.stream().anyMatch(each -> !each.isBefore(due));
    }

    /**
     * Returns every time up to the last one recorded, from the first one recorded or a given start if that is earlier.
     */
    public static List<Instant> withoutGaps(List<Instant> times, Instant start) {
        if (times.isEmpty()) {
            return List.of();
        }
        var first = start.isBefore(times.getFirst()) ? start.plus(PERIOD) : times.getFirst();
        return Stream.iterate(
                        first.truncatedTo(ChronoUnit.MINUTES),
                        each -> !each.isAfter(times.getLast()),
                        each -> each.plus(PERIOD))
                .toList();
    }

    /** Returns what the schedule with {@code catchUp} must have recorded, if it was running at the given start. */
    public List<Instant> expectedCatchingUp(Instant start) {
        return withoutGaps(catchingUp, start).stream()
                .filter(each -> !isRefused(each))
                .toList();
    }

    /** Returns the times of the other schedule once and in order, without those that it had to skip. */
    public List<Instant> expectedSkipping(Instant skippedAfter, Instant skippedUntil) {
        return skipping.stream()
                .map(each -> each.truncatedTo(ChronoUnit.MINUTES))
                .filter(each -> !each.isAfter(skippedAfter) || each.isAfter(skippedUntil))
                .distinct()
                .sorted()
                .toList();
    }

    public int size() {
        return catchingUp.size() + skipping.size();
    }
}
