package dev.casty.benchmarks.flat;

import dev.casty.benchmarks.dispatch.WideProtocol;
import dev.casty.benchmarks.limit.LimitPopulation;
import dev.casty.benchmarks.workload.Scenario;
import dev.casty.benchmarks.workload.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/** The benchmarks of send cost from a platform thread, in series that each start with the smallest configuration. */
enum FlatCost implements Work {
    ACTORS_10("10 live actors, round-robin"),
    ACTORS_1000("1,000 live actors, round-robin", ACTORS_10),
    ACTORS_100000("100,000 live actors, round-robin", ACTORS_10),
    BUSY_OF_1000("1,000 live actors, 10 of them receiving", ACTORS_10),
    BUSY_OF_100000("100,000 live actors, 10 of them receiving", ACTORS_10),
    /** Shows the CPU cache effects of many actors, independent of the framework. */
    LIMIT_10("for comparison: 10 hand-written actors, round-robin"),
    LIMIT_100000("for comparison: 100,000 hand-written actors, round-robin", LIMIT_10),
    KINDS_1("a protocol of 1 message"),
    KINDS_10("a protocol of 10 messages, round-robin", KINDS_1),
    KINDS_100("a protocol of 100 messages, round-robin", KINDS_1),
    BEHAVIORS_0("an actor without a behavior on the stack"),
    BEHAVIORS_1("an actor with 1 behavior on the stack", BEHAVIORS_0),
    BEHAVIORS_10("an actor with 10 behaviors on the stack", BEHAVIORS_0);

    /** The sizes of the protocols that must be compiled in advance. */
    static final int[] PROTOCOLS = {1, 10, 100};
    /** The number of messages sent before waiting for all to be handled. A multiple of every actor count. */
    private static final long ROUND = 1_000_000;

    private final String title;
    private final FlatCost base;

    FlatCost(String title) {
        this.title = title;
        this.base = this;
    }

    FlatCost(String title, FlatCost base) {
        this.title = title;
        this.base = base;
    }

    /** Creates the scenario. The folder must contain the compiled {@link WideProtocol}s of {@link #PROTOCOLS}. */
    Scenario open(Path folder) throws IOException, ReflectiveOperationException {
        return switch (this) {
            case ACTORS_10 -> new Population(10, 10);
            case ACTORS_1000 -> new Population(1_000, 1_000);
            case ACTORS_100000 -> new Population(100_000, 100_000);
            case BUSY_OF_1000 -> new Population(1_000, 10);
            case BUSY_OF_100000 -> new Population(100_000, 10);
            case LIMIT_10 -> new LimitPopulation(10);
            case LIMIT_100000 -> new LimitPopulation(100_000);
            case KINDS_1 -> new MessageTypes(WideProtocol.load(folder, 1));
            case KINDS_10 -> new MessageTypes(WideProtocol.load(folder, 10));
            case KINDS_100 -> new MessageTypes(WideProtocol.load(folder, 100));
            case BEHAVIORS_0 -> new Stack(0);
            case BEHAVIORS_1 -> new Stack(1);
            case BEHAVIORS_10 -> new Stack(10);
        };
    }

    @Override
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the label used in result tables. */
    String title() {
        return title;
    }

    /** Returns the smallest configuration of this series. */
    FlatCost base() {
        return base;
    }

    @Override
    public long step() {
        return ROUND;
    }

    @Override
    public long maxSize() {
        return ROUND;
    }
}
