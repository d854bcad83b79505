// expect: CASTY-0406 | String save() | SavedNowhere.save has @SaveState, but SavedNowhere is not durable | with @Durable
// expect: CASTY-0406 | int saveNothing() | SavesWithoutAnActor is neither an actor nor a behavior
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.LoadState;
import dev.casty.annotation.On;
import dev.casty.annotation.SaveState;

@Actor
final class SavedNowhere {
    record Knock() {}

    @On
    void knock(Knock msg) {}

    @SaveState
    String save() {
        return "";
    }

    @LoadState
    void load(String saved) {}
}

final class SavesWithoutAnActor {
    @SaveState
    int saveNothing() {
        return 0;
    }
}

abstract class SavesForOthers {
    @SaveState
    String save() {
        return "";
    }

    @LoadState
    void load(String saved) {}
}

@Actor
@Durable
final class SavesByInheritance extends SavesForOthers {
    @On
    void knock(SavedNowhere.Knock msg) {}
}

@Actor
final class InheritsForNothing extends SavesForOthers {
    @On
    void knock(SavedNowhere.Knock msg) {}
}
