package dev.casty.benchmarks.fairness;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** A load of more actors than cores, whose handlers compute for a long time and then start over. */
final class Computation implements Saturation {
    private static final int ACTORS_PER_CORE = 4;
    private static final Duration LENGTH = Duration.ofSeconds(10);

    private final List<AtomicLong> handled = new ArrayList<>();

    private Computation() {}

    static Computation start(ActorSystem system) {
        var computation = new Computation();
        for (int i = 0; i < ACTORS_PER_CORE * Runtime.getRuntime().availableProcessors(); i++) {
            var count = new AtomicLong();
            computation.handled.add(count);
            system.actor(Computation_ComputerRef.spec(count)).send(new Computer.Compute());
        }
        return computation;
    }

    @Override
    public long handled() {
        return handled.stream().mapToLong(AtomicLong::get).sum();
    }

    @Override
    public boolean hasWork() {
        return true;
    }

    @Actor
    static final class Computer {
        record Compute() {}

        private final AtomicLong handled;

        Computer(AtomicLong handled) {
            this.handled = handled;
        }

        @On
        void compute(Compute message, Computation_ComputerContext ctx) {
            long end = System.nanoTime() + LENGTH.toNanos();
            while (System.nanoTime() < end) {
                Thread.onSpinWait();
            }
            handled.incrementAndGet();
            ctx.self().send(message);
        }
    }
}
