// expect: CASTY-0502 | within = | within = "2 Minutes" is not a valid duration | did you mean "2m"?
// expect: CASTY-0502 | initial = | initial = "fast" is not a valid duration | such as initial =
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Backoff;
import dev.casty.annotation.On;
import dev.casty.annotation.Supervised;

@Actor
@Supervised(
        within = "2 Minutes",
        backoff =
                @Backoff(
                        initial = "fast",
                        max = "10s"))
final class BadDurations {
    record Work() {}

    @On
    void work(Work msg) {}
}
