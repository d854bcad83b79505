package dev.casty.benchmarks.limit;

import dev.casty.benchmarks.workload.Tally;
import dev.casty.benchmarks.workload.Workload;
import java.util.concurrent.ForkJoinPool;

/** Creates actors that handle one message and stay idle, so that their memory can be measured. */
final class Idle extends PoolScenario {
    private final Sleeper[] retained = new Sleeper[Workload.IDLE_ACTORS];

    @Override
    public long run(long size) {
        var tally = new Tally(size);
        for (int i = 0; i < size; i++) {
            retained[i] = new Sleeper(pool);
            retained[i].tell(new Wake(tally));
        }
        return tally.await();
    }

    private record Wake(Tally tally) {}

    private static final class Sleeper extends HandWrittenActor<Wake> {
        private long handled;

        Sleeper(ForkJoinPool pool) {
            super(pool);
        }

        @Override
        void receive(Wake message) {
            message.tally.add(++handled);
        }
    }
}
