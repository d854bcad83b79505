package dev.casty;

import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Whether a system can serve at one moment, and what is in its way if not. Made for probes: {@link #ready} says whether to send requests here,
 * {@link #live} whether the process should go on. A system may have started and not be ready, and what is not ready is alive as a rule.
 *
 * @param reasons what is in the way, with what to do about it; empty if nothing is
 */
public record Health(List<Reason> reasons) {
    /** That of a system that can do all that it is there for. */
    public static final Health GOOD = new Health(List.of());

    public Health {
        reasons = List.copyOf(reasons);
    }

    /** Whether the system can still become ready by itself. If not, only a restart of the process helps. */
    public boolean live() {
        return reasons.stream().noneMatch(Reason::lasting);
    }

    /** Whether the system can serve requests. {@linkplain Reason#isWarning Warnings} don't make it unready. */
    public boolean ready() {
        return reasons.stream().allMatch(Reason::isWarning);
    }

    /**
     * Something that keeps a system from serving.
     *
     * @param text what is the matter, and what to do; for people
     * @param since when it began, by the wall clock
     * @param lasting whether it stays until the process is started again
     */
    public record Reason(String text, Instant since, boolean lasting) {
        private static final String WARNING = "warning: ";

        public Reason {
            Objects.requireNonNull(text, "text");
            Objects.requireNonNull(since, "since");
        }

        /** Creates a reason that needs an operator's attention, but does not keep the system from serving. */
        public static Reason warning(String text, Instant since) {
            return new Reason(WARNING + text, since, false);
        }

        /** Whether this reason leaves the system ready. Its text then begins with {@code "warning: "}. */
        public boolean isWarning() {
            return !lasting && text.startsWith(WARNING);
        }

        @Override
        public String toString() {
            return "since " + since + ": " + text;
        }
    }
}
