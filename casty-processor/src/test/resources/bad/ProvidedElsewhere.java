// expect: CASTY-0406 | Resting(@Provided Runnable alarm) | in the constructor of Resting | pass it to Resting
// expect: CASTY-0406 | void help(@Provided Runnable tool) | tool is @Provided in Worker.help | in the constructor of Worker
// expect: CASTY-0406 | Base(@Provided Runnable tool) | remove @Provided
// expect: CASTY-0110 | void work(Work msg, @Provided Runnable tool) | Runnable
package bad;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;

final class ProvidedElsewhere {
    record Work() {}

    @Actor
    static final class Worker {
        @On
        void work(Work msg, @Provided Runnable tool) {}

        void help(@Provided Runnable tool) {}

        static final class Resting implements Behavior {
            Resting(@Provided Runnable alarm) {}

            @On
            void work(Work msg) {}
        }
    }

    abstract static class Base {
        Base(@Provided Runnable tool) {}
    }
}
