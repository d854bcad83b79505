package dev.casty.runtime.actor.ask;

import dev.casty.AskInterruptedException;
import dev.casty.AskTimeoutException;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.telemetry.Descriptions;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** An ask whose calling thread blocks until the reply arrives. */
public final class BlockingAsk extends TimedAsk implements BooleanSupplier {
    private static final long MAX_SECONDS = Long.MAX_VALUE / 2 / 1_000_000_000;

    private final Thread asker = Thread.currentThread();
    private final Duration timeout;
    private final long deadline;

    /** Creates an ask for the current thread. The timeout starts now. */
    public BlockingAsk(Object message, ActorEndpoint asked, AskEnvironment system, Duration timeout) {
        super(message, asked, system);
        this.timeout = timeout;
        deadline = system().clock().nanoTime() + saturatedNanos(timeout);
    }

    @Override
    public long nanosLeft() {
        return isDone() ? 0 : deadline - system().clock().nanoTime();
    }

    @Override
    Deadline sheddingDeadline() {
        return new Deadline(deadline - system().clock().nanoTime(), timeoutNanos());
    }

    /** Blocks until there is an outcome, then returns the reply or throws an {@link dev.casty.AskException}. */
    public @Nullable Object await() {
        if (asked().awaitBriefly(this)) {
            return result();
        }
        boolean isVirtual = asker.isVirtual();
        if (isVirtual) {
            // A timed park of a virtual thread makes the JDK wake a timer thread, which costs more than the whole ask.
            system().scheduler().expire(this);
        }
        try {
            return awaitUntilDeadline(!isVirtual);
        } finally {
            cancelTimeout();
        }
    }

    /** Parks with a timeout if {@code timed}, and otherwise relies on {@link #expire} to unpark the thread. */
    private @Nullable Object awaitUntilDeadline(boolean timed) {
        while (!isDone()) {
            if (Thread.interrupted()) {
                // Restore the interrupt flag for the caller.
                Thread.currentThread().interrupt();
                if (abandon()) {
                    throw new AskInterruptedException("interrupted while waiting for " + asked().path() + " to answer "
                            + Descriptions.name(message()));
                }
                break;
            }
            long remaining = deadline - system().clock().nanoTime();
            if (remaining > 0) {
                system().dispatcher().park(timed ? remaining : Long.MAX_VALUE);
            } else if (abandon()) {
                system().askTimedOut(this);
                throw new AskTimeoutException(timeoutMessage(this, timeout));
            }
        }
        return result();
    }

    /** Whether the ask is done. */
    @Override
    public boolean getAsBoolean() {
        return isDone();
    }

    static String timeoutMessage(Ask ask, Duration timeout) {
        return ask.asked().path() + " did not answer " + Descriptions.name(ask.message()) + " within "
                + timeout.toMillis()
                + " ms. It may be slow or unreachable, may have put off its reply, or may be in a deadlock that Casty"
                + " can't see, such as one through a lock or CompletableFuture.allOf. Check health() and take a thread"
                + " dump before you raise the timeout";
    }

    /** Converts a timeout so that it can be added to a point in time. */
    public static long saturatedNanos(Duration timeout) {
        // Half of the range, so that deadlines still compare correctly.
        return timeout.toSeconds() >= MAX_SECONDS ? Long.MAX_VALUE / 2 : timeout.toNanos();
    }

    @Override
    protected void onOutcome(@Nullable Listener listener) {
        system().dispatcher().unpark(asker);
    }

    @Override
    public long timeoutNanos() {
        return saturatedNanos(timeout);
    }

    @Override
    public void expire() {
        system().dispatcher().unpark(asker);
    }
}
