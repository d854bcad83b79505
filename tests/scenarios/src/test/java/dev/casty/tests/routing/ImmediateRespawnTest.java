package dev.casty.tests.routing;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSpec;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A job ends through one node, is spawned again at once through a second, and is watched and used from a third. The
 * reply that confirms the end must not overtake the notices to the other two.
 */
class ImmediateRespawnTest {
    private static final int NODES = 3;
    private static final int ROUNDS = 18;

    enum Ending {
        DELETION,
        /** A deletion after a delivery, whose sequence the tombstone keeps. */
        TOMBSTONE,
        STOP
    }

    enum Storage {
        SHARED_JOURNAL,
        REPLICAS,
        ONE_JOURNAL;

        void run(long seed, int size, Consumer<ClusterSimulation> test) {
            if (this == SHARED_JOURNAL) {
                ClusterSimulation.runWithSharedJournal(seed, size, test);
            } else {
                ClusterSimulation.run(seed, size, test);
            }
        }

        ActorSpec<ImmediateRespawnTest_JobRef> spec() {
            return ImmediateRespawnTest_JobRef.spec()
                    .scope(this == REPLICAS ? ClusterScope.replicas(3) : ClusterScope.cluster());
        }
    }

    @Actor
    @Durable
    static final class Job {
        record Work() {}

        record End(Ending ending) {}

        record Count() {}

        record Where() {}

        int tasks;

        @On
        void work(Work task) {
            tasks++;
        }

        @On
        void end(End order, ImmediateRespawnTest_JobContext ctx) {
            if (order.ending() == Ending.STOP) {
                tasks = 0;
                ctx.stop();
            } else {
                ctx.deleteState();
            }
        }

        @On
        int count(Count query) {
            return tasks;
        }

        @On
        String where(Where query, ImmediateRespawnTest_JobContext ctx) {
            return ClusterSystem.of(ctx.system()).nodeId();
        }
    }

    @Actor
    @Durable
    @Keyed("customer")
    static final class Customer {
        record Use(ImmediateRespawnTest_JobRef job, boolean delivers) {}

        record Stopped() {}

        record Stops() {}

        int stops;

        Customer(int number) {}

        @On
        void use(Use order, ImmediateRespawnTest_CustomerContext ctx) {
            ctx.watch(order.job(), new Stopped());
            if (order.delivers()) {
                ctx.deliverTo(order.job()).send(new Job.Work());
            } else {
                order.job().send(new Job.Work());
            }
        }

        @On
        void stopped(Stopped notice) {
            stops++;
        }

        @On
        int stops(Stops query) {
            return stops;
        }
    }

    @ParameterizedTest
    @EnumSource
    void theNextIncarnationGetsItsMessageAndIsNotReportedAsStopped(Storage storage) {
        Seeds.forEach(
                Depth.of(1, 2, 100),
                seed -> storage.run(seed, NODES, cluster -> {
                    cluster.advance(ofSeconds(10));
                    cluster.delay(ofMillis(1), ofMillis(20));
                    for (int round = 0; round < ROUNDS; round++) {
                        // Without a shard, an actor that has only stopped is announced by gossip alone.
                        int last = (storage == Storage.ONE_JOURNAL ? Ending.TOMBSTONE : Ending.STOP).ordinal();
                        respawn(
                                cluster,
                                storage,
                                round,
                                Ending.values()[cluster.chance().upTo(last)]);
                    }
                }));
    }

    private static void respawn(ClusterSimulation cluster, Storage storage, int round, Ending ending) {
        var name = "job-" + round;
        var node = cluster.node(round % NODES);
        var customer = ImmediateRespawnTest_CustomerRef.of(node, round);
        customer.ask(new Customer.Use(node.actor(name, storage.spec()), ending == Ending.TOMBSTONE));
        cluster.advance(ofSeconds(1));
        var next = ImmediateRespawnTest_CustomerRef.of(node, ROUNDS + round);
        next.ask(new Customer.Stops());

        cluster.node(round / NODES % NODES).actor(name, storage.spec()).ask(new Job.End(ending));
        var job = node.actor(name, storage.spec());
        next.send(new Customer.Use(job, false));
        cluster.advance(ofSeconds(2));

        assertThat(next.ask(new Customer.Stops()))
                .as("stops of %s after %s", name, ending)
                .isZero();
        assertThat(job.ask(new Job.Count()))
                .as("tasks of %s after %s", name, ending)
                .isOne();
        assertThat(customer.ask(new Customer.Stops()))
                .as("stops of its predecessor")
                .isOne();
    }

    @Test
    void aNodeWithARouteToAFormerOwnerCanRespawnToo() {
        Storage.SHARED_JOURNAL.run(1, 2, cluster -> {
            var spec = Storage.SHARED_JOURNAL.spec();
            cluster.advance(ofSeconds(10));
            var jobs = IntStream.range(0, 30)
                    .mapToObj(each -> cluster.node(0).actor("job-" + each, spec))
                    .toList();
            jobs.forEach(each -> each.ask(new Job.Work()));
            var joined = cluster.node(cluster.join());
            cluster.advance(ofSeconds(30));

            for (int i = 0; i < jobs.size(); i++) {
                joined.actor("job-" + i, spec).ask(new Job.End(Ending.DELETION));
                assertThat(cluster.node(0).actor("job-" + i, spec).ask(new Job.Count()))
                        .isZero();
            }
        });
    }

    @Test
    void aDeletionWaitsForAPausedNodeOnlyIfThatHasARouteAndThenOnlyOnce() {
        Storage.SHARED_JOURNAL.run(1, NODES, cluster -> {
            var spec = Storage.SHARED_JOURNAL.spec();
            var paused = cluster.node(2);
            cluster.advance(ofSeconds(10));
            var names = IntStream.range(0, 100)
                    .mapToObj(each -> "job-" + each)
                    .filter(each -> cluster.node(0)
                            .actor(each, spec)
                            .ask(new Job.Where())
                            .equals(cluster.node(1).nodeId()))
                    .limit(3)
                    .toList();
            names.subList(1, 3).forEach(each -> paused.actor(each, spec).ask(new Job.Work()));
            cluster.pause(2, true);

            var waited = names.stream().map(each -> {
                var start = cluster.now();
                cluster.node(0).actor(each, spec).ask(new Job.End(Ending.DELETION));
                return cluster.now().minus(start).toMillis() > 500;
            });

            assertThat(waited.toList()).containsExactly(false, true, false);
        });
    }
}
