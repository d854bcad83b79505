package dev.casty.benchmarks.harness;

import dev.casty.benchmarks.durable.DurableForks;
import dev.casty.benchmarks.fairness.FairnessForks;
import dev.casty.benchmarks.flat.FlatForks;
import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.remote.RemoteForks;
import dev.casty.benchmarks.replicas.Replicas;
import dev.casty.benchmarks.startup.StartUps;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A part of the benchmarks: it can be measured without the others, and has a {@link Place} of its own on the page. */
enum Part {
    /** Whole workloads of Casty and its peers. */
    WORKLOADS {
        @Override
        Section measure(Options options) throws IOException, InterruptedException {
            return new Workloads(options).measure();
        }
    },
    /** Delays of other work while actors keep every worker busy. */
    FAIRNESS {
        @Override
        Section measure(Options options) throws IOException, InterruptedException {
            return new FairnessForks(options.plan()).measure();
        }
    },
    /** What a tell costs as actors, messages and behaviours become many. */
    FLAT {
        @Override
        Section measure(Options options) throws IOException, InterruptedException {
            return new FlatForks(options.plan()).measure();
        }
    },
    /** Durable actors: a change of state, recovery, space on disk. */
    DURABLE {
        @Override
        Section measure(Options options) throws IOException, InterruptedException {
            return new DurableForks(options.plan(), options.disk()).measure();
        }
    },
    /** What durable actors deliver to each other. */
    DELIVERIES {
        @Override
        Section measure(Options options) throws IOException, InterruptedException {
            return new DurableForks(options.plan(), options.disk()).measureDeliveries();
        }
    },
    /** What messages to another process cost. */
    REMOTE {
        @Override
        Section measure(Options options) throws IOException, InterruptedException {
            return new RemoteForks(options.plan()).measure();
        }
    },
    /** Asks of replicated actors while nodes are lost, join and leave. */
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
    /** How long a JVM takes until an actor has answered. */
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

    /** How often each figure is measured, for the line that says where the figures come from; empty if the section says it. */
    String repeated(Plan plan) {
        return ", %d %s of each row by turns, `-Xmx%s` and default flags"
                .formatted(plan.forks(), plan.forks() == 1 ? "fork" : "forks", plan.heap());
    }

    /** As the command line calls it, such as {@code "start-up"}. */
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
