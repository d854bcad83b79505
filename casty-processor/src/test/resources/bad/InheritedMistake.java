// expect: CASTY-0113 | static void greet | Greeting.greet is static
// expect: CASTY-0111 | void leave(Leave msg, InheritedMistake_FirstContext ctx) | use ActorContext<?> ctx
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

final class InheritedMistake {
    record Hello() {}

    record Leave() {}

    abstract static class Greeting {
        @On
        static void greet(Hello msg) {}

        @On
        void leave(Leave msg, InheritedMistake_FirstContext ctx) {}
    }

    @Actor
    static final class First extends Greeting {}

    @Actor
    static final class Second extends Greeting {}
}
