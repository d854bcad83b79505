// expect: CASTY-0784 | stage(Job | must not defer the reply
// expect: CASTY-0784 | later(Later | must not defer the reply
// expect: CASTY-0784 | retried(Again | must not have @Retry
// expect: CASTY-0784 | stage(int | must not defer the reply
// expect: CASTY-0784 | limited( | must not have @Limit
// expect: CASTY-0784 | void done( | is a @Pool, so it can't receive a call
package bad;

import dev.casty.ReplyTo;
import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Limit;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Retry;
import dev.casty.pool.Pool;
import java.util.concurrent.CompletionStage;

final class PoolHandlers {
    record Job() {}

    record Later() {}

    record Again() {}

    @Actor
    @Pool(name = "records", size = 2)
    static final class Records {
        @On
        CompletionStage<String> stage(Job job) {
            throw new UnsupportedOperationException();
        }

        @On
        void later(Later job, ReplyTo<String> reply) {}

        @On
        @Retry(maxAttempts = 2)
        void retried(Again job) {}
    }

    @Actor(methods = true)
    @Pool(name = "operations", size = 2)
    static final class Operations {
        @On
        CompletionStage<String> stage(int size) {
            throw new UnsupportedOperationException();
        }

        @On
        @Limit(name = "pooled", concurrent = 2)
        void limited() {}
    }

    @Actor
    @Pool(name = "called", size = 2)
    static final class Workers {
        @On
        String work(Job job) {
            return "done";
        }
    }

    @Actor
    @Durable
    static final class Caller {
        @On
        void begin(Later order) {}

        @OnResult(Workers.class)
        void done(Job job, Result<String> result) {}
    }
}
