// expect: CASTY-0104 | String ad( | OperationsInBehaviors has no operation ad; did you mean add?
// expect: CASTY-0119 | void pay(@Sensitive | has a @Sensitive that OperationsInBehaviors.pay lacks
// expect: CASTY-0119 | void pay(long card) | takes (long card), but OperationsInBehaviors.pay takes (String card)
// expect: CASTY-0101 | class Empty | has no handler for add(String) and pay(String) | @On(OperationsInBehaviorsOp.class) | void pay(String card) { | throw new
// expect: CASTY-0106 | void add(String article) {} | replies nothing to OperationsInBehaviors.add | to stash or refuse
package bad;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Sensitive;

@Actor(methods = true)
final class OperationsInBehaviors {
    @On
    String add(String article) {
        return article;
    }

    @On
    void pay(String card) {}

    final class Misspelled implements Behavior {
        @On
        String ad(String article) {
            return article;
        }

        @On(OperationsInBehaviorsOp.class)
        void other() {}
    }

    final class Annotated implements Behavior {
        @On
        void add(String article) {}

        @On
        void pay(@Sensitive String card) {}
    }

    final class OtherType implements Behavior {
        @On
        void add(String article, OperationsInBehaviorsContext ctx) {}

        @On
        void pay(long card) {}
    }

    final class Empty implements Behavior {}
}
