// expect: CASTY-0211 | Settings changed | changed would be persisted, but it holds an injected dependency | rename it to settings
// expect: CASTY-0211 | int limit | limit would be persisted
// expect: CASTY-0211 | Runnable tool | tool would be persisted | make it final
// expect: CASTY-0211 | Clock other | other would be persisted | use clock instead
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;

@Actor
@Durable
final class ProvidedState {
    record Work() {}

    record Settings(int size) {}

    Settings changed;
    int limit;
    int other;
    Runnable tool;
    transient Runnable cached;

    @SuppressWarnings("CASTY-0211")
    Settings agreed;

    ProvidedState(@Provided Settings settings, @Provided int limit, @Provided Runnable tool) {
        changed = settings;
        this.limit = limit;
        this.tool = tool;
        cached = tool;
    }

    @On
    void work(Work msg) {}
}

@Actor
@Durable
final class ProvidedTwice {
    record Work() {}

    record Clock() {}

    final Clock clock;
    Clock other;

    ProvidedTwice(@Provided Clock clock) {
        this.clock = clock;
    }

    @On
    void work(Work msg) {}
}
