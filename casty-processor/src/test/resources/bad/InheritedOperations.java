// expect: CASTY-0125 | class Savings | can't inherit the operations of
// expect: CASTY-0107 | long cents) {} // shared | long cannot be a message | an inherited method is never an operation
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Sensitive;

@Actor(methods = true)
class InheritedOperations {
    @On
    void pay(@Sensitive String card) {}

    @Actor(methods = true)
    static final class Savings extends InheritedOperations {
        @Override
        @On
        void pay(String card) {}
    }
}

abstract class SharedDeposits {
    @On
    void deposit(long cents) {} // shared
}

@Actor(methods = true)
final class Giro extends SharedDeposits {}
