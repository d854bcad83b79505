import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import java.util.concurrent.CompletableFuture;

@Actor
final class Asks {
    record Begin(First first) {}

    interface First {}

    @On
    void begin(Begin msg) {}

    /** Asks another instance of its class, which forms a chain rather than a cycle. */
    @Actor
    static final class Chain {
        record Depth() {}

        ChainHolder next;

        record ChainHolder(Asks_ChainRef ref) {}

        @On
        int depth(Depth query) {
            return next == null ? 0 : 1 + next.ref().ask(query);
        }
    }

    @Actor
    @Durable
    static final class Caller {
        @On
        int depth(Chain.Depth query) {
            return 0;
        }

        @OnResult(Chain.class)
        void measured(Chain.Depth call, Result<Integer> result, Asks_CallerContext ctx) {
            ctx.self().ask(call); // CASTY-0601
        }
    }

    @Actor
    static final class One {
        record Start(Asks_TwoRef two) {}

        record Answer() {}

        @On
        int start(Start msg, Asks_OneContext ctx) {
            return msg.two().ask(new Two.Question(ctx.self())) + msg.two().ask(new Two.Other());
        }

        @On
        int answer(Answer query) {
            return 1;
        }
    }

    @Actor
    static final class Two {
        record Question(Asks_OneRef one) {}

        record Other() {}

        record Late(Asks_OneRef one) {}

        @On
        int question(Question msg) {
            return msg.one().ask(new One.Answer()); // CASTY-0601
        }

        @On
        int other(Other msg) {
            return 1;
        }

        /** Asks no actor that waits for this handler. */
        @On
        int late(Late msg) {
            return msg.one().ask(new One.Answer());
        }
    }
}

@Actor
final class SelfAsks {
    record Go() {}

    record Count() {}

    @On
    void go(Go go, SelfAsksContext ctx) {
        ctx.self().ask(new Count()); // CASTY-0601
        var self = ctx.self();
        self.askAsync(new Count()).join(); // CASTY-0601
        countThroughMailbox(ctx); // CASTY-0601
        ctx.pipeToSelf(
                self.askAsync(new Count()),
                (me, count) -> me.ask(new Count()), // CASTY-0601
                (me, failure) -> {});
        CompletableFuture.runAsync(() -> self.ask(new Count()));
        var later = self.askAsync(new Count());
        CompletableFuture.runAsync(() -> later.join());
    }

    int countThroughMailbox(SelfAsksContext ctx) {
        return ctx.self().ask(new Count());
    }

    @On
    int count(Count query) {
        return 1;
    }
}

@Actor
final class Joins {
    record Start(JoinedRef other) {}

    record Answer() {}

    @On
    int start(Start msg, JoinsContext ctx) {
        msg.other().ask(new Joined.InBackground(ctx.self()));
        return msg.other().askAsync(new Joined.Question(ctx.self())).join();
    }

    @On
    int answer(Answer query) {
        return 1;
    }
}

@Actor
final class Joined {
    record Question(JoinsRef asker) {}

    record InBackground(JoinsRef asker) {}

    @On
    int question(Question msg) throws Exception {
        var answer = msg.asker().askAsync(new Joins.Answer()); // CASTY-0601
        return answer.thenApply(each -> each + 1).get();
    }

    @On
    void inBackground(InBackground msg) {
        CompletableFuture.runAsync(() -> msg.asker().ask(new Joins.Answer()));
    }
}
