// expect: CASTY-0210 | int knocks; // without a constructor | knocks would be lost | constructor parameter int knocks | move the field to BehavioursThatForget
// expect: CASTY-0210 | names = new ArrayList | constructor parameter List<String> names
// expect: CASTY-0210 | int seen | recreates Seen
// expect: CASTY-0210 | String inherited | constructor parameter String inherited
package bad;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

@Actor
@Durable
final class BehavioursThatForget {
    record Knock() {}

    @On
    void knock(Knock msg) {}

    static final class Counting implements Behavior {
        static int all;
        transient int cached;
        int knocks; // without a constructor

        @On
        void knock(Knock msg) {}
    }

    final class Listing implements Behavior {
        final int code;
        final List<String> names = new ArrayList<>();

        Listing(int code) {
            this.code = code;
        }

        @On
        void knock(Knock msg) {}
    }

    static final class Seen implements Behavior {
        int code;
        int seen;

        Seen() {}

        Seen(int code) {
            this.code = code;
        }

        @On
        void knock(Knock msg) {}
    }

    static final class Remembering implements Behavior {
        int code;

        Remembering() {}

        Remembering(int code) {
            this.code = code;
        }

        @On
        void knock(Knock msg) {}
    }

    abstract static class Base implements Behavior {
        String inherited = "";
    }

    static final class Derived extends Base {
        @On
        void knock(Knock msg) {}
    }
}
