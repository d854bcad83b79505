// expect: CASTY-0503 | maxRestarts | maxRestarts must not be negative, but is -1
// expect: CASTY-0503 | within | within must be positive, but is "0s"
// expect: CASTY-0503 | max = | max must be at least initial ("1s"), but is "10ms"
// expect: CASTY-0503 | multiplier | 0.5
// expect: CASTY-0503 | jitter | 1.5
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Backoff;
import dev.casty.annotation.On;
import dev.casty.annotation.Supervised;

@Actor
@Supervised(
        maxRestarts = -1,
        within = "0s",
        backoff =
                @Backoff(
                        initial = "1s",
                        max = "10ms",
                        multiplier = 0.5,
                        jitter = 1.5))
final class OutOfRange {
    record Work() {}

    @On
    void work(Work msg) {}
}
