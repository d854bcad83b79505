// expect: javac | String.class | incompatible types
// expect: javac | maxAttempts = "3" | incompatible types
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;

@Actor
final class RetryOfWrongTypes {
    record Charge() {}

    record Refund() {}

    @On
    @Retry(abortOn = String.class)
    void charge(Charge message) {}

    @On
    @Retry(maxAttempts = "3")
    void refund(Refund message) {}
}
