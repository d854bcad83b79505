package dev.casty;

import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * A snapshot of a system's health, for readiness and liveness probes. A system that is not ready is usually still live.
 *
 * @param reasons the current problems and warnings, each with what to do about it; empty if there are none
 * @since 0.1.0
 */
public record Health(List<Reason> reasons) {
    /** The health of a system that has no problems or warnings. */
    public static final Health GOOD = new Health(List.of());

    public Health {
        reasons = List.copyOf(reasons);
    }

    /**
     * Returns whether the system is ready or can become ready without a restart. If not, the process must be restarted.
     */
    public boolean live() {
        return reasons.stream().noneMatch(Reason::lasting);
    }

    /** Returns whether the system can serve requests. {@linkplain Reason#isWarning Warnings} don't make it unready. */
    public boolean ready() {
        return reasons.stream().allMatch(Reason::isWarning);
    }

    /**
     * A problem that makes a system unready, or a {@linkplain #isWarning warning} that only needs attention.
     *
     * @param text a human-readable description of the problem and what to do about it
     * @param since the wall-clock time at which the problem began
     * @param lasting whether the problem persists until the process is restarted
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

        /** Returns whether this reason leaves the system ready. Its text then begins with {@code "warning: "}. */
        public boolean isWarning() {
            return !lasting && text.startsWith(WARNING);
        }

        @Override
        public String toString() {
            return "since " + since + ": " + text;
        }
    }
}
