// expect: CASTY-0406 | String customer; | customer is @Queryable, but is set by the constructor
// expect: CASTY-0406 | int visits; | visits is @Queryable, but is excluded from the state
// expect: CASTY-0406 | String card = ""; | card is @Queryable, but is also @Sensitive
// expect: CASTY-0406 | int saved; | saved is @Queryable, but is not part of the state | annotate SavesItself with @Queryable
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.LoadState;
import dev.casty.annotation.On;
import dev.casty.annotation.Queryable;
import dev.casty.annotation.SaveState;
import dev.casty.annotation.Sensitive;

record Wink() {}

@Actor
@Durable
final class AsksForTooMuch {
    @Queryable
    final String customer;

    @Queryable
    transient int visits;

    @Queryable
    @Sensitive
    String card = "";

    AsksForTooMuch(String customer) {
        this.customer = customer;
    }

    @On
    void knock(Wink msg) {}
}

@Actor
@Durable
final class SavesItself {
    @Queryable
    int saved;

    @On
    void knock(Wink msg) {}

    @SaveState
    int save() {
        return saved;
    }

    @LoadState
    void load(int saved) {
        this.saved = saved;
    }
}

abstract class AsksForOthers {
    @Queryable
    int inherited;
}

@Actor
@Durable
final class AsksByInheritance extends AsksForOthers {
    @On
    void knock(Wink msg) {}
}
