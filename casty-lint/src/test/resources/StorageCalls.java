import dev.casty.ActorContext;
import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import java.util.List;

@Actor
@Keyed("storage")
final class StorageCalls {
    record Go() {}

    StorageCalls(String id) {}

    @OnStart
    void start(ActorContext<?> ctx) {
        ctx.hasReminder("expiry"); // CASTY-0617
    }

    @On
    void go(Go go, StorageCallsContext ctx) {
        ctx.deleteState(); // CASTY-0617
        ctx.erase(); // CASTY-0617
        ctx.cancelReminder("expiry"); // CASTY-0617
        List.of("expiry").forEach(ctx::cancelReminder); // CASTY-0617
        ctx.fencingToken();
        deleteState();
        try {
            ctx.deleteState();
        } catch (IllegalStateException notDurable) {
            ctx.stop();
        }
    }

    private void deleteState() {}

    static void helper(ActorContext<?> ctx) {
        ctx.deleteState();
    }

    @SuppressWarnings("CASTY-0617")
    void suppressed(StorageCallsContext ctx) {
        ctx.deleteState();
    }

    static final class Closed implements Behavior {
        @On
        void go(Go go, ActorContext<?> ctx) {
            ctx.deleteState(); // CASTY-0617
        }
    }

    @Saga
    @Keyed("nested-saga")
    abstract static class NestedSaga {
        NestedSaga(String id) {}

        @Start
        void start(Go go) {}

        @Step
        void step(ActorContext<?> ctx) {
            ctx.hasReminder("expiry");
        }
    }
}

/** It may be spawned as a cluster singleton, which deleteState ends. */
@Actor
final class Leader {
    @On
    void go(StorageCalls.Go go, LeaderContext ctx) {
        ctx.deleteState();
        ctx.hasReminder("expiry"); // CASTY-0617
    }
}

@Actor
class OptionallyDurable {
    @On
    void go(StorageCalls.Go go, ActorContext<?> ctx) {
        if (this instanceof DurableSubclass) {
            ctx.cancelReminder("expiry");
        }
    }
}

@Actor
@Durable
final class DurableSubclass extends OptionallyDurable {
    @OnStart
    void start(DurableSubclassContext ctx) {
        ctx.hasReminder("expiry");
        ctx.erase();
        ctx.deleteState();
    }
}
