package dev.casty.tests.pool;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Supervised;
import dev.casty.pool.Pool;

/** A pool whose jobs the test writes. */
@Actor(methods = true, refusals = Worker.Rejected.class)
@Pool(name = "workers", size = Worker.SIZE, queue = Worker.QUEUE)
@Supervised(maxRestarts = 2)
final class Worker {
    static final int SIZE = 3;
    static final int QUEUE = 50;

    interface Task {
        int run(WorkerContext ctx);
    }

    /** Runs in each constructor. */
    interface Setup {
        void run();
    }

    static final class Rejected extends RuntimeException {
        private static final long serialVersionUID = 1;

        Rejected(String message) {
            super(message);
        }
    }

    Worker(@Provided Setup setup) {
        setup.run();
    }

    @On
    int perform(Task task, WorkerContext ctx) {
        return task.run(ctx);
    }
}
