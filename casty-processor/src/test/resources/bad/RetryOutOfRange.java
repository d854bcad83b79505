// expect: CASTY-0512 | maxAttempts = 0 | maxAttempts must be at least 1, but is 0 | Retry.UNLIMITED
// expect: CASTY-0512 | initialBackoff = "0s" | initialBackoff must be positive
// expect: CASTY-0512 | multiplier = 0.5 | but is 0.5
// expect: CASTY-0512 | timeLimit = "0ms" | timeLimit must be positive
// expect: CASTY-0512 | maxBackoff = "10s" | at least initialBackoff ("1m"), but is "10s"
// expect: CASTY-0512 | Double.NaN | but is NaN
// expect: CASTY-0502 | "5 min" | did you mean "5m"?
// expect: CASTY-0512 | POSITIVE_INFINITY | but is Infinity
// expect: CASTY-0502 | timeLimit = "" | timeLimit
// expect: CASTY-0509 | Hidden.class | Hidden in abortOn is not accessible
// expect: CASTY-0509 | Inside.class | Secret.Inside in abortOn is not accessible
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;

@Actor
final class RetryOutOfRange {
    record A() {}

    record B() {}

    record C() {}

    record D() {}

    private static final class Hidden extends RuntimeException {}

    private static final class Secret {
        public static final class Inside extends RuntimeException {}
    }

    @On
    @Retry(
            maxAttempts = 0,
            initialBackoff = "0s",
            multiplier = 0.5,
            timeLimit = "0ms")
    void a(A message) {}

    @On
    @Retry(
            initialBackoff = "1m",
            maxBackoff = "10s",
            multiplier = Double.NaN)
    void b(B message) {}

    @On
    @Retry(
            initialBackoff = "5 min",
            maxBackoff = "1s",
            multiplier = Double.POSITIVE_INFINITY,
            timeLimit = "")
    void c(C message) {}

    @On
    @Retry(
            abortOn = {
                Hidden.class,
                IllegalStateException.class,
                Secret.Inside.class
            })
    void d(D message) {}
}
