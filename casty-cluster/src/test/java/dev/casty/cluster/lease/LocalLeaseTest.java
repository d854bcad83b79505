package dev.casty.cluster.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.AuthorityUnavailableException;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.LeaseMonitor.LeaseStatus;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Checks that a node considers its lease valid only while no other node may revoke it. */
class LocalLeaseTest {
    private static final long LEASE = 1_000_000_000;
    private static final long STORE = 7;

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final SimulatedLoop loop = new SimulatedLoop(agenda);
    private final FlakyAuthority authority = new FlakyAuthority();
    private final List<String> events = new ArrayList<>();
    private final LocalLease localLease = new LocalLease(
            STORE, new RegisterClient(authority, loop), loop, LEASE, then -> then.accept(0), new LocalLease.Listener() {
                @Override
                public void leaseAcquired() {
                    events.add("begun");
                }

                @Override
                public void leaseLost() {
                    events.add("over");
                }
            });

    /** An authority that is slow, loses responses and can be unavailable. */
    private final class FlakyAuthority implements Authority {
        private final Map<String, Register> registers = new HashMap<>();
        private SplittableRandom random = new SplittableRandom(1);
        private long delay = 1_000_000;
        private long minResponseDelay;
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
            boolean unavailable = random.nextDouble() < lost;
            boolean done = !unavailable || random.nextBoolean();
            long there = 1 + random.nextLong(delay);
            agenda.after(there, () -> {
                var register = done ? operation.get() : null;
                agenda.after(unavailable ? LEASE : minResponseDelay + random.nextLong(delay), () -> {
                    if (unavailable) {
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

    private void advance(long nanos) {
        agenda.runUntil(agenda.now() + nanos);
    }

    @Test
    void theLeaseIsRenewedWhileTheAuthorityResponds() {
        localLease.acquire();
        advance(20 * LEASE);
        assertThat(localLease.isHeld()).isTrue();
        assertThat(localLease.term()).isEqualTo(1);
        assertThat(authority.lease().renewals()).isGreaterThan(60);
        assertThat(events).containsExactly("begun");
    }

    @Test
    void theLeaseIsKeptWhileRenewalsTakeLessThanHalfOfIt() {
        authority.minResponseDelay = LEASE * 45 / 100;
        localLease.acquire();
        advance(20 * LEASE);
        assertThat(events).containsExactly("begun");
    }

    @Test
    void overlappingAcquisitionsEndInTheTermThatOtherNodesSee() {
        localLease.acquire();
        advance(500_000);
        localLease.acquire();
        advance(LEASE / 10);
        assertThat(localLease.isHeld()).isTrue();
        assertThat(localLease.term()).isEqualTo(authority.lease().term());
        advance(LEASE);
        assertThat(localLease.term()).isEqualTo(authority.lease().term());
    }

    @Test
    void anUnrenewedLeaseExpiresBeforeOtherNodesMayRevokeIt() {
        localLease.acquire();
        advance(LEASE);
        authority.lost = 1;
        advance(LEASE + LEASE / 4);
        assertThat(localLease.isHeld()).isFalse();
        assertThat(events).containsExactly("begun", "over");
    }

    @Test
    void theLeaseMustBeReacquiredAfterTheMachineWasSuspended() {
        localLease.acquire();
        advance(LEASE);
        loop.sleep(10 * LEASE);
        assertThat(localLease.isHeld()).isFalse();
        advance(LEASE / 10);
        assertThat(localLease.isHeld()).isTrue();
        assertThat(localLease.term()).isEqualTo(2);
        assertThat(events).containsExactly("begun", "over", "begun");
    }

    @Test
    void theMonitorRevokesALeaseOnlyAfterRenewalsStop() {
        var verdicts = new ArrayList<LeaseStatus>();
        var monitor = new LeaseMonitor(new RegisterClient(authority, loop), loop, LEASE);
        localLease.acquire();
        advance(LEASE);
        monitor.revokeIfExpired(STORE, 1, verdicts::add);
        advance(2 * LEASE);
        assertThat(verdicts).containsExactly(LeaseStatus.HELD);
        localLease.stop();
        monitor.revokeIfExpired(STORE, 1, verdicts::add);
        advance(LEASE);
        assertThat(verdicts).as("it may still be held").hasSize(1);
        advance(LEASE);
        assertThat(verdicts).containsExactly(LeaseStatus.HELD, LeaseStatus.ENDED);
    }

    /** Otherwise a shard could have two owners. */
    @Test
    void aValidLeaseIsNeverRevokedDespiteLostResponses() {
        int seeds = Depth.scaled(300);
        var heldSteps = new AtomicLong();
        long runs = Seeds.forEach(seeds, seed -> {
            var world = new LocalLeaseTest();
            world.authority.random = new SplittableRandom(seed);
            world.authority.delay = 200_000_000;
            world.authority.lost = 0.2;
            heldSteps.addAndGet(world.run(seed));
        });
        Seeds.checkSample(runs, () -> assertThat(heldSteps).hasValueGreaterThan(10L * runs));
    }

    /** Returns the number of steps in which the lease was held, which is 0 if the node was almost always paused. */
    private long run(long seed) {
        var monitor = new LeaseMonitor(new RegisterClient(authority, loop), loop, LEASE);
        var random = new SplittableRandom(seed);
        localLease.acquire();
        long held = 0;
        for (int step = 0; step < 400; step++) {
            advance(random.nextLong(LEASE / 5));
            if (random.nextInt(20) == 0) {
                loop.pause(random.nextBoolean());
            } else if (random.nextInt(10) == 0) {
                monitor.revokeIfExpired(STORE, localLease.term(), verdict -> {});
            }
            if (localLease.isHeld()) {
                held++;
                assertThat(authority.lease().term())
                        .as("seed %d, step %d", seed, step)
                        .isEqualTo(localLease.term());
                assertThat(authority.lease().ended())
                        .as("seed %d, step %d", seed, step)
                        .isFalse();
            }
        }
        return held;
    }
}
