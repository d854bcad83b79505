// expect: CASTY-0419 | RuntimeException.class | RuntimeException must not be a refusal | an exception class of your own
// expect: CASTY-0419 | AskTimeoutException.class | AskTimeoutException must not be a refusal | failures of Casty
// expect: CASTY-0419 | Error.class | the refusal Error must extend RuntimeException | declares no checked exceptions
// expect: CASTY-0420 | Declined.class | the refusal Blocked is not serializable | Thread has no encoding
package bad;

import dev.casty.AskTimeoutException;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

@Actor(
        refusals = {
            RuntimeException.class,
            AskTimeoutException.class,
            Error.class,
            BadRefusals.Declined.class
        })
@SuppressWarnings("serial")
final class BadRefusals {
    record Work() {}

    abstract static sealed class Declined extends RuntimeException {}

    static final class Expired extends Declined {}

    static final class Blocked extends Declined {
        final Thread holder;

        Blocked(Thread holder) {
            this.holder = holder;
        }
    }

    @On
    void work(Work msg) {}
}
