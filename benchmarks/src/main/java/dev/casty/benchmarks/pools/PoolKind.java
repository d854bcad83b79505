package dev.casty.benchmarks.pools;

import dev.casty.ActorSystem;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** The pools that are compared. */
enum PoolKind {
    THREADS("Fixed thread pool"),
    CASTY("Casty"),
    PEKKO("Pekko's pool router");

    static final int WORKERS = 8;

    private final String title;

    PoolKind(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Starts a pool that lives as long as the JVM. It replies to a job with the result of {@link Job#run}. */
    Function<Job, CompletableFuture<Long>> start(JobMix mix) {
        return switch (this) {
            case THREADS -> {
                var threads = Executors.newFixedThreadPool(WORKERS);
                yield job -> CompletableFuture.supplyAsync(job::run, threads);
            }
            case CASTY -> LaborerPool.of(ActorSystem.builder().build())::askAsync;
            case PEKKO -> new PekkoPool(mix)::submit;
        };
    }
}
