package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.carts.CartsBenchmark;
import dev.casty.benchmarks.durable.DurableForks;
import dev.casty.benchmarks.fairness.FairnessForks;
import dev.casty.benchmarks.flat.FlatForks;
import dev.casty.benchmarks.http.HttpBenchmark;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.payments.PaymentsBenchmark;
import dev.casty.benchmarks.remote.RemoteForks;
import dev.casty.benchmarks.replicas.Replicas;
import dev.casty.benchmarks.scaling.ScalingForks;
import dev.casty.benchmarks.services.ServiceForks;
import dev.casty.benchmarks.startup.StartUps;
import java.io.IOException;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;

/** A group of benchmarks that can run independently. */
enum Part {
    /** Payments between accounts, against hand-written SQL. */
    PAYMENTS,
    /** The cart service in process, against hand-written SQL and Pekko. */
    CARTS,
    /** The cart service behind Spring Boot. */
    HTTP,
    /** The times to leave, join and fail over as the number of actors grows. */
    SCALING,
    /** In-memory workloads on Casty and its peers. */
    WORKLOADS,
    /** Asks and deliveries on a file journal. */
    DELIVERIES,
    /** Keys, calls, {@code once} requests and events. */
    SERVICES,
    /** Asks to another process. */
    REMOTE_ASKS,
    /** Only the warm-up of {@link #CARTS}. */
    WARM_UP,
    /** Scheduling delays while actors keep every worker busy. */
    FAIRNESS,
    /** The cost of a send as the numbers of actors, message types and behaviors grow. */
    FLAT,
    /** State changes, recovery and disk usage of durable actors. */
    DURABLE,
    /** Like {@link #REMOTE_ASKS}, and also one-way messages and in-memory replication. */
    REMOTE,
    /** Asks of replicated actors while nodes fail, join and leave. */
    REPLICAS,
    /** The time from JVM start to an actor's first reply. */
    START_UP;

    /** The parts of {@code docs/performance.md}, which run by default. */
    static final List<Part> ON_PAGE = List.copyOf(EnumSet.range(PAYMENTS, REMOTE_ASKS));

    Section measure(Options options) throws IOException, SQLException, InterruptedException {
        var plan = options.plan(this);
        return switch (this) {
            case PAYMENTS -> new PaymentsBenchmark(options.payments()).measure();
            case CARTS -> new CartsBenchmark(options.carts()).measure();
            case HTTP -> new HttpBenchmark(options.carts()).measure();
            case SCALING -> new ScalingForks(options.quick(), options.carts().postgres()).measure();
            case WORKLOADS -> new Workloads(options.workloads(), options.peers(), plan).measure();
            case DELIVERIES -> new DurableForks(plan, options.disk()).measureDeliveries();
            case SERVICES -> new ServiceForks(plan, options.disk()).measure();
            case REMOTE_ASKS -> new RemoteForks(plan).measureAsks();
            case WARM_UP -> CartsBenchmark.ofWarmUp(options.carts()).measure();
            case FAIRNESS -> new FairnessForks(plan).measure();
            case FLAT -> new FlatForks(plan).measure();
            case DURABLE -> new DurableForks(plan, options.disk()).measure();
            case REMOTE -> new RemoteForks(plan).measure();
            case REPLICAS -> new Replicas(plan).measure();
            case START_UP -> new StartUps(plan).measure();
        };
    }

    /** Returns the name used on the command line, such as {@code "start-up"}. */
    String id() {
        return Ids.of(this);
    }
}
