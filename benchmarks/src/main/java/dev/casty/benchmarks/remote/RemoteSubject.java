package dev.casty.benchmarks.remote;

import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.ThroughputMeter;
import dev.casty.benchmarks.fork.Timing;
import dev.casty.benchmarks.workload.Scenario;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The remote messaging benchmarks, one per fork. The first subject of each traffic pattern is its baseline. */
enum RemoteSubject {
    ECHO_ONE(ServerKind.ECHO, Traffic.ONE),
    CASTY_ONE(ServerKind.CASTY, Traffic.ONE),
    ARTERY_ONE(ServerKind.ARTERY, Traffic.ONE),
    REPLICAS_ONE(ServerKind.REPLICAS, Traffic.ONE),
    ECHO_WINDOW(ServerKind.ECHO, Traffic.WINDOW),
    CASTY_WINDOW(ServerKind.CASTY, Traffic.WINDOW),
    ARTERY_WINDOW(ServerKind.ARTERY, Traffic.WINDOW),
    REPLICAS_WINDOW(ServerKind.REPLICAS, Traffic.WINDOW),
    CASTY_TELLS(ServerKind.CASTY, Traffic.TELLS),
    ARTERY_TELLS(ServerKind.ARTERY, Traffic.TELLS);

    /** The name of the reading for messages per second. */
    static final String RATE = "rate";
    /** The name of the reading for microseconds per message. */
    static final String MICROS = "micros";

    /** Two JVMs need a longer warm-up than one: each waits for the other, and both compile on the same cores. */
    private static final int WARM_UP_FACTOR = 3;

    private static final double MICROS_PER_SECOND = 1e6;

    private final ServerKind server;
    private final Traffic traffic;

    RemoteSubject(ServerKind server, Traffic traffic) {
        this.server = server;
        this.traffic = traffic;
    }

    /** Measures this subject against a remote process and verifies the counts. */
    List<Reading> measure(String heap, Timing timing) throws Exception {
        try (var other = new OtherProcess(server, heap);
                var scenario = scenario(other.address(), heap)) {
            var rates = new ThroughputMeter(traffic, scenario).measure(timing.withWarmUpFactor(WARM_UP_FACTOR));
            return rates.stream()
                    .flatMap(rate -> Stream.of(new Reading(RATE, rate), new Reading(MICROS, MICROS_PER_SECOND / rate)))
                    .toList();
        }
    }

    private Scenario scenario(String address, String heap) throws Exception {
        return switch (server) {
            case ECHO -> new EchoClient(traffic, address);
            case CASTY -> new CastyNodes(traffic, address);
            case ARTERY -> new ArterySystems(traffic, address);
            case REPLICAS, REPLICA -> new CastyReplicas(traffic, address, heap);
        };
    }

    Traffic traffic() {
        return traffic;
    }

    ServerKind server() {
        return server;
    }

    /** Returns the label used in result tables. */
    String title() {
        return switch (server) {
            case ECHO -> "Netty echo";
            case CASTY -> "Casty";
            case ARTERY -> "Pekko, Artery over TCP";
            case REPLICAS, REPLICA -> "Casty, three replicas in memory";
        };
    }

    /** Returns the name used in output and file names, such as {@code "casty-one"}. */
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
