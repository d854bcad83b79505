// expect: CASTY-0406 | maxAttempts = 2 | RetryWithoutHandler.start | not a handler
// expect: CASTY-0406 | maxAttempts = 3 | RetryWithoutHandler.callBank | move @Retry
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Retry;

@Actor
final class RetryWithoutHandler {
    record Charge() {}

    @OnStart
    @Retry(maxAttempts = 2)
    void start() {}

    @On
    void charge(Charge message) {
        callBank();
    }

    @Retry(maxAttempts = 3)
    void callBank() {}
}
