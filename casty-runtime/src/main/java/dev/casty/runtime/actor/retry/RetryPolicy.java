package dev.casty.runtime.actor.retry;

import dev.casty.ActorFailedException;
import dev.casty.Supervision;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.spi.ActorType;
import dev.casty.spi.RetrySettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * How often, and with what backoff, a failed effect is attempted again.
 *
 * @param maxAttempts including the first attempt
 * @param timeLimitNanos how long after the first failure another attempt may be scheduled
 * @param abortOn the exceptions that are not retried
 */
public record RetryPolicy(
        int maxAttempts,
        long initialBackoffNanos,
        long maxBackoffNanos,
        double multiplier,
        long timeLimitNanos,
        List<Class<? extends Throwable>> abortOn) {
    private static final int UNLIMITED = Integer.MAX_VALUE;
    /** Half the range, so that adding a clock reading can't overflow. */
    private static final long FOREVER = Long.MAX_VALUE / 2;

    private static final int MAX_DEFAULT_ATTEMPTS = 9;
    private static final int MAX_CAUSES = 32;
    private static final double JITTER = 0.2;

    /** For a non-durable receiver, which stands for an external system. */
    public static final RetryPolicy EXTERNAL = unlimited(Duration.ofMillis(200), Duration.ofSeconds(25));

    /** For a reminder. */
    public static final RetryPolicy REMINDER = unlimited(Duration.ofSeconds(30), Duration.ofMinutes(16));

    /** For an attempt that did not reach its handler, or whose result could not be stored. */
    static final RetryPolicy UNAVAILABLE = unlimited(Duration.ofMillis(100), Duration.ofSeconds(25));

    private static RetryPolicy unlimited(Duration initialBackoff, Duration maxBackoff) {
        return new RetryPolicy(UNLIMITED, nanos(initialBackoff), nanos(maxBackoff), 2, FOREVER, List.of());
    }

    /** Returns the attempts without {@code @Retry}. A receiver that is not durable needs them only for an undecodable message. */
    public static int defaultAttempts(Supervision supervision, ActorType<?, ?> receiver) {
        return receiver.durable() ? UNLIMITED : attemptsUnder(supervision);
    }

    /** Returns as many attempts as the supervision allows restarts. */
    static int attemptsUnder(Supervision supervision) {
        return Math.clamp(supervision.maxRestarts(), 1, MAX_DEFAULT_ATTEMPTS);
    }

    /** Returns the policy of a delivery or a reply with these terms. */
    public static RetryPolicy of(DeliveryTerms terms) {
        var defaults = terms.defaultAttempts() == 0
                ? EXTERNAL
                : EXTERNAL.with(RetrySettings.builder()
                        .maxAttempts(terms.defaultAttempts())
                        .build());
        var policy = defaults.with(terms.retry());
        return terms.kind().isNeverGivenUp() ? policy.withoutLimits() : policy;
    }

    /** Returns the {@code @Retry} settings of an actor type's handler for a message. */
    public static RetrySettings settingsOf(Object message, ActorType<?, ?> type) {
        int number = type.messages().indexOf(message.getClass());
        return number < 0 ? RetrySettings.NONE : type.standsFor().retry(number);
    }

    /** Whether the running code excludes a retry after this failure, as a refusal or with {@code @Retry}. */
    public static boolean aborts(Object message, ActorType<?, ?> type, Throwable failure) {
        return OutcomeCodec.decodeRefusal(failure) != null
                || (type.isRefusal(failure) && !(message instanceof CallResult))
                || EXTERNAL.with(settingsOf(message, type)).aborts(failure);
    }

    /** Returns this policy with its backoff, but without a limit of attempts or time. */
    public RetryPolicy withoutLimits() {
        return new RetryPolicy(UNLIMITED, initialBackoffNanos, maxBackoffNanos, multiplier, FOREVER, abortOn);
    }

    public RetryPolicy with(RetrySettings settings) {
        long max = settings.maxBackoff().map(RetryPolicy::nanos).orElse(maxBackoffNanos);
        long initial = settings.initialBackoff().map(RetryPolicy::nanos).orElse(Math.min(initialBackoffNanos, max));
        return new RetryPolicy(
                settings.maxAttempts().orElse(settings.timeLimit().isPresent() ? UNLIMITED : maxAttempts),
                initial,
                Math.max(initial, max),
                settings.multiplier().orElse(multiplier),
                settings.timeLimit().map(RetryPolicy::nanos).orElse(timeLimitNanos),
                settings.abortOn());
    }

    /** Whether an exception, or one of its causes, is not worth retrying. Casty's own wrappers are ignored. */
    public boolean aborts(Throwable failure) {
        var each = failure;
        for (int depth = 0; each != null && depth < MAX_CAUSES; each = each.getCause(), depth++) {
            boolean isWrapper = each instanceof ActorFailedException || each instanceof CompletionException;
            var thrown = each;
            if (!isWrapper && abortOn.stream().anyMatch(type -> type.isInstance(thrown))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the delay after a number of failures. Jitter lengthens it by up to a fifth, but not past the maximum. */
    public long backoffNanos(int failures, RandomGenerator random) {
        double grown = initialBackoffNanos * Math.pow(multiplier, failures - 1);
        double base = Math.max((double) initialBackoffNanos, Math.min(grown, maxBackoffNanos / (1 + JITTER)));
        return Math.min((long) (base * (1 + JITTER * random.nextDouble())), maxBackoffNanos);
    }

    /** Returns the sum of the delays until the attempts are used up. */
    long remainingBackoffNanos(int failures) {
        if (maxAttempts == UNLIMITED) {
            return FOREVER;
        }
        double sum = 0;
        int next = failures;
        double delay = Math.min(initialBackoffNanos * Math.pow(multiplier, next - 1), (double) maxBackoffNanos);
        for (; next < maxAttempts && multiplier > 1 && delay > 0 && delay < maxBackoffNanos; next++) {
            sum += delay;
            delay = Math.min(delay * multiplier, (double) maxBackoffNanos);
        }
        return (long) Math.min(sum + delay * Math.max(0, maxAttempts - next), (double) FOREVER);
    }

    private static long nanos(Duration duration) {
        return Math.min(TimeUnit.NANOSECONDS.convert(duration), FOREVER);
    }
}
