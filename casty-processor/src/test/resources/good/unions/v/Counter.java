package v;

import dev.casty.ActorSpec;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import u.Observers_OpenRef;

@Actor
public final class Counter {
    public record Count() {}

    record Hidden() {}

    Counter(Observers_OpenRef open) {}

    public static ActorSpec<CounterRef> spec() {
        return CounterRef.spec(null);
    }

    @On
    int count(Count msg) {
        return 3;
    }

    @On
    Hidden hidden(Hidden msg) {
        return msg;
    }
}
