// expect: CASTY-0102 | private void hidden | is private
// expect: CASTY-0115 | void generic | is generic
// expect: CASTY-0111 | OtherContext | the context of another actor
// expect: CASTY-0110 | String text | takes String text, but its @On names Note
// expect: CASTY-0118 | void Log() | two operations named log and Log
// expect: CASTY-0120 | void send(String text) | send(String) | are reserved
// expect: CASTY-0120 | String type() | type()
// expect: CASTY-0120 | void spec(int size) | spec(int)
// expect: CASTY-0121 | String... lines | lines can't be an argument of print | take a List
// expect: CASTY-0121 | @Provided | clock can't be an argument of time | in the constructor
// expect: CASTY-0509 | Secret secret | the type of secret
// expect: CASTY-0103 | void again() | which InvalidOperations.log already handles
// expect: CASTY-0207 | void renamed() | are both called "bad.InvalidOperations$Log"
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.StableName;
import java.time.Clock;

@Actor(methods = true)
final class InvalidOperations {
    record Note() {}

    private record Secret() {}

    @Actor
    static final class Other {
        @On(Note.class)
        void note() {}
    }

    InvalidOperations(int size) {}

    @On
    private void hidden() {}

    @On
    <T> void generic(T value) {}

    @On
    void foreign(InvalidOperations_OtherContext ctx) {}

    @On(Note.class)
    void note(String text) {}

    @On
    void log() {}

    @On
    void Log() {}

    @On
    void send(String text) {}

    @On
    String type() {
        return "";
    }

    @On
    void spec(int size) {}

    @On
    void print(String... lines) {}

    @On
    void time(@Provided Clock clock) {}

    @On
    void keep(Secret secret) {}

    @On(InvalidOperationsOp.Log.class)
    void again() {}

    @On
    @StableName("bad.InvalidOperations$Log")
    void renamed() {}
}
