// expect: CASTY-0512 | maxAttempts = -1 | but is -1
// expect: CASTY-0117 | maxAttempts = 9 | RetryConflicts.charge and Closed.any | for Charge
package bad;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;

@Actor
final class RetryConflicts {
    sealed interface Payment {}

    record Charge() implements Payment {}

    record Refund() implements Payment {}

    @On
    @Retry(maxAttempts = 2)
    void charge(Charge message) {}

    @On
    @Retry(maxAttempts = 3)
    void refund(Refund message) {}

    // Conflicts with two handlers, but is reported once.
    static final class Closed implements Behavior {
        @On
        @Retry(maxAttempts = 9)
        void any(Payment message) {}
    }

    // Inherited twice and different from the others, but only the invalid value is reported.
    abstract static class Paused implements Behavior {
        @On
        @Retry(maxAttempts = -1)
        void charge(Charge message) {}
    }

    static final class Waiting extends Paused {}

    static final class Draining extends Paused {}
}
