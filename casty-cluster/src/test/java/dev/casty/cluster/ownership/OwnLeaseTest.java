package dev.casty.cluster.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.AuthorityUnavailableException;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.ownership.LeaseMonitor.Verdict;
import dev.casty.cluster.simulated.Agenda;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Checks that a node considers its lease valid only while no other node may revoke it. */
class OwnLeaseTest {
    private static final long LEASE = 1_000_000_000;
    private static final long STORE = 7;

    private final Agenda agenda = new Agenda();
    private final SimulatedLoop loop = new SimulatedLoop(agenda);
    private final Slow authority = new Slow();
    private final List<String> events = new ArrayList<>();
    private final OwnLease tenure = new OwnLease(
            STORE, new Registers(authority, loop), loop, LEASE, then -> then.accept(0), new OwnLease.Listener() {
                @Override
                public void begun() {
                    events.add("begun");
                }

                @Override
                public void over() {
                    events.add("over");
                }
            });

    /** An authority that is slow, loses responses and can be unavailable. */
    private final class Slow implements Authority {
        private final Map<String, Register> registers = new HashMap<>();
        private SplittableRandom random = new SplittableRandom(1);
        private long delay = 1_000_000;
        private double lost;

        @Override
        public CompletableFuture<Register> read(String name) {
            return answer(() -> registers.getOrDefault(name, Register.EMPTY));
        }

        @Override
        public CompletableFuture<Register> change(String name, long version, byte[] value) {
            return answer(() -> {
                var now = registers.getOrDefault(name, Register.EMPTY);
                if (now.version() == version) {
                    registers.put(name, new Register(version + 1, value));
                }
                return registers.get(name);
            });
        }

        private CompletableFuture<Register> answer(Supplier<Register> operation) {
            var result = new CompletableFuture<Register>();
            boolean away = random.nextDouble() < lost;
            boolean done = !away || random.nextBoolean();
            long there = 1 + random.nextLong(delay);
            agenda.after(there, () -> {
                var register = done ? operation.get() : null;
                agenda.after(away ? LEASE : random.nextLong(delay), () -> {
                    if (away) {
                        result.completeExceptionally(new AuthorityUnavailableException("away"));
                    } else {
                        result.complete(register);
                    }
                });
            });
            return result;
        }

        private Lease lease() {
            return Lease.of(registers.getOrDefault(Lease.register(STORE), Register.EMPTY));
        }
    }

    private void pass(long nanos) {
        agenda.runUntil(agenda.now() + nanos);
    }

    @Test
    void theLeaseIsRenewedWhileTheAuthorityResponds() {
        tenure.begin();
        pass(20 * LEASE);
        assertThat(tenure.isHeld()).isTrue();
        assertThat(tenure.number()).isEqualTo(1);
        assertThat(authority.lease().beat()).isGreaterThan(60);
        assertThat(events).containsExactly("begun");
    }

    @Test
    void overlappingAcquisitionsEndInTheTermThatOtherNodesSee() {
        tenure.begin();
        pass(500_000);
        tenure.begin();
        pass(LEASE / 10);
        assertThat(tenure.isHeld()).isTrue();
        assertThat(tenure.number()).isEqualTo(authority.lease().tenure());
        pass(LEASE);
        assertThat(tenure.number()).isEqualTo(authority.lease().tenure());
    }

    @Test
    void anUnrenewedLeaseExpiresBeforeOtherNodesMayRevokeIt() {
        tenure.begin();
        pass(LEASE);
        authority.lost = 1;
        pass(LEASE + LEASE / 4);
        assertThat(tenure.isHeld()).isFalse();
        assertThat(events).containsExactly("begun", "over");
    }

    @Test
    void theLeaseMustBeReacquiredAfterTheMachineWasSuspended() {
        tenure.begin();
        pass(LEASE);
        loop.sleep(10 * LEASE);
        assertThat(tenure.isHeld()).isFalse();
        pass(LEASE / 10);
        assertThat(tenure.isHeld()).isTrue();
        assertThat(tenure.number()).isEqualTo(2);
        assertThat(events).containsExactly("begun", "over", "begun");
    }

    @Test
    void theMonitorRevokesALeaseOnlyAfterRenewalsStop() {
        var verdicts = new ArrayList<Verdict>();
        var monitor = new LeaseMonitor(new Registers(authority, loop), loop, LEASE);
        tenure.begin();
        pass(LEASE);
        monitor.inspect(STORE, 1, verdicts::add);
        pass(2 * LEASE);
        assertThat(verdicts).containsExactly(Verdict.HELD);
        tenure.stop();
        monitor.inspect(STORE, 1, verdicts::add);
        pass(LEASE);
        assertThat(verdicts).as("it may still be held").hasSize(1);
        pass(LEASE);
        assertThat(verdicts).containsExactly(Verdict.HELD, Verdict.OVER);
    }

    /** Otherwise a shard could have two owners. */
    @Test
    void aValidLeaseIsNeverRevokedDespiteLostResponses() {
        Seeds.forEach(Depth.scaled(300), seed -> {
            var world = new OwnLeaseTest();
            world.authority.random = new SplittableRandom(seed);
            world.authority.delay = 200_000_000;
            world.authority.lost = 0.2;
            world.run(seed);
        });
    }

    private void run(long seed) {
        var monitor = new LeaseMonitor(new Registers(authority, loop), loop, LEASE);
        var random = new SplittableRandom(seed);
        tenure.begin();
        long held = 0;
        for (int step = 0; step < 400; step++) {
            pass(random.nextLong(LEASE / 5));
            if (random.nextInt(20) == 0) {
                loop.pause(random.nextBoolean());
            } else if (random.nextInt(10) == 0) {
                monitor.inspect(STORE, tenure.number(), verdict -> {});
            }
            if (tenure.isHeld()) {
                held++;
                assertThat(authority.lease().tenure())
                        .as("seed %d, step %d", seed, step)
                        .isEqualTo(tenure.number());
                assertThat(authority.lease().ended())
                        .as("seed %d, step %d", seed, step)
                        .isFalse();
            }
        }
        assertThat(held).as("seed %d", seed).isPositive();
    }
}
