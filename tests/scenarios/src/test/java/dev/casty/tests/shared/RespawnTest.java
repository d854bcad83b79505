package dev.casty.tests.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.testkit.SharedMemoryJournal;
import dev.casty.tests.patience.PatientCluster;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Uses real threads, because a deletion's reply races with the notice that invalidates the caller's route. */
class RespawnTest {
    private static final int NAMES = 64;
    private static final int INCARNATIONS = 5;

    @Actor
    @Durable
    static final class Voucher {
        record Load() {}

        record Redeem() {}

        int value;

        @On
        int load(Load order) {
            return ++value;
        }

        @On
        void redeem(Redeem order, RespawnTest_VoucherContext ctx) {
            ctx.deleteState();
        }
    }

    @Test
    void aNameCanBeSpawnedFromAnyNodeAsSoonAsItsDeletionIsAcknowledged() throws Exception {
        var journal = new SharedMemoryJournal();
        try (var first = ClusterSystem.start(
                        PatientCluster.config().journal(journal).build());
                var second = ClusterSystem.start(
                        PatientCluster.config().journal(journal).build());
                var callers = Executors.newVirtualThreadPerTaskExecutor()) {
            var results = IntStream.range(0, NAMES)
                    .mapToObj(i -> callers.submit(() -> respawn(i % 2 == 0 ? first : second, "voucher-" + i)))
                    .toList();
            for (var each : results) {
                each.get();
            }
        }
    }

    private static void respawn(ActorSystem node, String name) {
        for (int i = 0; i < INCARNATIONS; i++) {
            var voucher = node.actor(name, RespawnTest_VoucherRef.spec().scope(ClusterScope.cluster()));
            assertThat(voucher.ask(new Voucher.Load())).isEqualTo(1);
            voucher.ask(new Voucher.Redeem());
        }
    }
}
