package dev.casty.testkit.junit;

import dev.casty.testkit.CastyTest;
import dev.casty.testkit.junit.RunRequest.Purpose;
import dev.casty.testkit.seeds.Seed;
import dev.casty.testkit.seeds.Shrinker;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Chooses the runs of one test: consecutive seeds until one fails, then the runs that shrink the failure, and finally a
 * replay. An attempt counts as passed unless {@link #failed} is called before the next one is requested.
 */
final class SeedSearch {
    private final CastyTest settings;
    private final String testClass;
    private final Seed firstSeed;
    private final int seeds;

    private int started;
    private @Nullable Failure failure;
    /** Null if the failing seed was already shrunk when the user passed it in. */
    private @Nullable Shrinker shrinker;

    private boolean wasReproduced;
    private volatile boolean isFinished;

    /** The first failure of a test. */
    record Failure(Seed seed, Throwable cause) {}

    SeedSearch(ExtensionContext context) {
        settings = AnnotationSupport.findAnnotation(context.getRequiredTestMethod(), CastyTest.class)
                .orElseThrow();
        testClass = context.getRequiredTestClass().getName();
        // Gradle passes environment variables on to tests, but not system properties.
        var given = context.getConfigurationParameter("casty.seed")
                .or(() -> Optional.ofNullable(System.getenv("CASTY_SEED")));
        firstSeed = given.map(Seed::parse).orElse(Seed.of(1));
        seeds = given.isPresent() || settings.seeds() <= 1
                ? 1
                : context.getConfigurationParameter("casty.seeds")
                        .map(SeedSearch::parseCount)
                        .orElse(settings.seeds());
    }

    private static int parseCount(String text) {
        if (!text.matches("0*[1-9]\\d{0,8}")) {
            throw new ExtensionConfigurationException(
                    "casty.seeds must be a number from 1 to 999999999, but was '" + text + "'");
        }
        return Integer.parseInt(text);
    }

    CastyTest settings() {
        return settings;
    }

    RunRequest first() {
        started = 1;
        return new RunRequest(Purpose.SEARCH, firstSeed);
    }

    /** Returns the attempt after the last one, or null if the search is over. */
    @Nullable
    RunRequest next() {
        if (isFinished) {
            return null;
        }
        if (failure == null) {
            return started < seeds ? new RunRequest(Purpose.SEARCH, Seed.of(firstSeed.number() + started++)) : null;
        }
        var seed = failure.seed();
        if (shrinker != null) {
            var fewer = shrinker.next(wasReproduced);
            wasReproduced = false;
            if (fewer != null) {
                return new RunRequest(Purpose.SHRINK, seed, fewer);
            }
            seed = seed.with(shrinker.result());
        }
        isFinished = true;
        return new RunRequest(Purpose.REPLAY, seed);
    }

    /** Records that the last attempt has failed. */
    void failed(RunRequest attempt, Throwable cause) {
        if (attempt.purpose() == Purpose.SEARCH) {
            failure = new Failure(attempt.seed(), cause);
            shrinker = attempt.seed().isUnshrunk() ? new Shrinker(attempt.decisions()) : null;
        } else {
            wasReproduced = isOriginal(cause);
        }
    }

    /** Ends the search without further runs. Safe to call from any thread. */
    void stop() {
        isFinished = true;
    }

    /** Returns the failure that is being shrunk or replayed. */
    Failure failure() {
        return Objects.requireNonNull(failure, "failure");
    }

    /** Returns whether an exception has the class of the first failure, and comes from the same line of the test. */
    boolean isOriginal(Throwable other) {
        var original = failure().cause();
        return other.getClass() == original.getClass() && lineOf(other) == lineOf(original);
    }

    private int lineOf(Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace())
                .filter(each -> each.getClassName().equals(testClass))
                .mapToInt(StackTraceElement::getLineNumber)
                .findFirst()
                .orElse(0);
    }
}
