package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.durable.DurableForks;
import dev.casty.benchmarks.fairness.FairnessForks;
import dev.casty.benchmarks.flat.FlatForks;
import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.remote.RemoteForks;
import dev.casty.benchmarks.replicas.Replicas;
import dev.casty.benchmarks.services.ServiceForks;
import dev.casty.benchmarks.startup.StartUps;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A group of benchmarks that can run independently and has its own {@link PageRegion} on the results page. */
enum Part {
    /** Complete workloads on Casty and its peers. */
    WORKLOADS {
        @Override
        Section measure(Options options) throws IOException, InterruptedException {
            return new Workloads(options).measure();
        }
    },
    /** Scheduling delays while actors keep every worker busy. */
    FAIRNESS {
        @Override
        Section measure(Options options) throws IOException, InterruptedException {
            return new FairnessForks(options.plan()).measure();
        }
    },
    /** The cost of a send as the numbers of actors, message types and behaviors grow. */
    FLAT {
        @Override
        Section measure(Options options) throws IOException, InterruptedException {
            return new FlatForks(options.plan()).measure();
        }
    },
    /** State changes, recovery and disk usage of durable actors. */
    DURABLE {
        @Override
        Section measure(Options options) throws IOException, InterruptedException {
            return new DurableForks(options.plan(), options.disk()).measure();
        }
    },
    /** Deliveries between durable actors. */
    DELIVERIES {
        @Override
        Section measure(Options options) throws IOException, InterruptedException {
            return new DurableForks(options.plan(), options.disk()).measureDeliveries();
        }
    },
    /** Keys, calls, {@code once} requests and events. */
    SERVICES {
        @Override
        Section measure(Options options) throws IOException, InterruptedException {
            return new ServiceForks(options.plan(), options.disk()).measure();
        }
    },
    /** Messages to another process. */
    REMOTE {
        @Override
        Section measure(Options options) throws IOException, InterruptedException {
            return new RemoteForks(options.plan()).measure();
        }
    },
    /** Asks of replicated actors while nodes fail, join and leave. */
    REPLICAS {
        @Override
        Section measure(Options options) throws IOException, InterruptedException {
            return new Replicas(options.plan()).measure();
        }

        @Override
        String repeated(Plan plan) {
            return "";
        }
    },
    /** The time from JVM start to an actor's first reply. */
    START_UP {
        @Override
        Section measure(Options options) throws IOException, InterruptedException {
            return new StartUps(options.plan()).measure();
        }

        @Override
        String repeated(Plan plan) {
            return "";
        }
    };

    abstract Section measure(Options options) throws IOException, InterruptedException;

    /**
     * Describes how often each result was measured, for the section's last line. Empty if the section already says so.
     */
    String repeated(Plan plan) {
        return ", %d %s of each row by turns, `-Xmx%s` and default flags"
                .formatted(plan.forks(), plan.forks() == 1 ? "fork" : "forks", plan.heap());
    }

    /** Returns the name used on the command line, such as {@code "start-up"}. */
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static @Nullable Part ofId(String id) {
        return Arrays.stream(values())
                .filter(part -> Objects.equals(part.id(), id))
                .findFirst()
                .orElse(null);
    }
}
