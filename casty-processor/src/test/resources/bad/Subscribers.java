// expect: CASTY-0745 | @Subscribes(Prices.class) // forgetful | has no handler for the event Closed | @Ignores
// expect: CASTY-0745 | @Subscribes(Prices.class) // operation | has no handler for the event Changed
// expect: CASTY-0745 | @Subscribes(Prices.class) // emitted | has no handler for the event Changed | @On(Emitted.class)
// expect: CASTY-0785 | @Subscribes(Prices.class) // endless | has no handler for SubscriptionEnded
// expect: CASTY-0785 | @Subscribes(Endless.class) | it is not an @Actor with @Emits
// expect: CASTY-0785 | @Subscribes(String.class) | it is not an @Actor with @Emits
// expect: CASTY-0785 | Prices.class, Prices.class | it is listed twice
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Ignores;
import dev.casty.annotation.On;
import dev.casty.stream.Emitted;
import dev.casty.topic.Subscribes;
import dev.casty.topic.SubscriptionEnded;

final class Subscribers {
    sealed interface Event {}

    record Changed(int cents) implements Event {}

    record Closed() implements Event {}

    @Actor
    @Durable
    @Emits(Event.class)
    static final class Prices {
        @On
        void publish(Changed price) {}
    }

    @Actor
    @Subscribes(Prices.class) // forgetful
    static final class Forgetful {
        @On
        void changed(Emitted<Changed> event) {}

        @On(SubscriptionEnded.class)
        void ended(SubscriptionEnded end) {}
    }

    @Actor(methods = true)
    @Ignores(Closed.class)
    @Subscribes(Prices.class) // operation
    static final class Operations {
        @On
        void changed(int cents) {}

        @On(SubscriptionEnded.class)
        void ended(SubscriptionEnded end) {}
    }

    @Actor(methods = true)
    @Ignores(Closed.class)
    @Subscribes(Prices.class) // emitted
    static final class OperationForEmitted {
        @On
        void changed(Emitted<Changed> event) {}

        @On(SubscriptionEnded.class)
        void ended(SubscriptionEnded end) {}
    }

    @Actor
    @Subscribes(Prices.class) // endless
    static final class Endless {
        @On
        void any(Event event) {}
    }

    @Actor
    @Subscribes(Endless.class)
    static final class OfSilentActor {
        @On(SubscriptionEnded.class)
        void ended(SubscriptionEnded end) {}
    }

    @Actor
    @Subscribes(String.class)
    static final class OfPlainClass {
        @On(SubscriptionEnded.class)
        void ended(SubscriptionEnded end) {}
    }

    @Actor
    @Subscribes({Prices.class, Prices.class})
    static final class Twice {
        @On
        void any(Event event) {}

        @On(SubscriptionEnded.class)
        void ended(SubscriptionEnded end) {}
    }
}
