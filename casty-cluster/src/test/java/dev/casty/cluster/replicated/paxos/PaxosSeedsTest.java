package dev.casty.cluster.replicated.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Request;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Response;
import dev.casty.cluster.simulated.CrashJournal;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/**
 * Checks that registers stay linearizable under message loss, duplication and delay, crashes, pauses and full disks:
 * each version has one value, and a read never returns a version older than one already observed.
 */
class PaxosSeedsTest {
    private static final int SEEDS = Depth.scaled(300);

    @Test
    void registersStayLinearizableUnderFaults() {
        var done = new LongAdder();
        Seeds.forEach(SEEDS, seed -> {
            var world = new World(seed, 2 + (int) (seed % 4));
            world.run(TimeUnit.SECONDS.toNanos(10), true);
            world.heal();
            long before = world.completed;
            world.run(TimeUnit.SECONDS.toNanos(3), false);
            assertThat(world.violations).isEmpty();
            assertThat(world.completed).as("decisions after the faults").isGreaterThan(before + 10);
            done.add(world.completed);
        });
        Seeds.checkSample(SEEDS, () -> assertThat(done.sum()).isGreaterThan(SEEDS * 100L));
    }

    private static final class World {
        private final VirtualScheduler agenda = new VirtualScheduler();
        private final SplittableRandom random;
        private final List<Founder> founders = new ArrayList<>();
        private final Map<String, Map<Long, byte[]>> values = new HashMap<>();
        private final Map<String, Long> newest = new HashMap<>();
        private double loss;
        private final List<String> violations = new ArrayList<>();
        private long completed;

        World(long seed, int size) {
            random = new SplittableRandom(seed);
            for (int i = 0; i < size; i++) {
                founders.add(new Founder(i + 1L));
            }
            founders.forEach(Founder::start);
        }

        private final class Founder {
            private final long id;
            private final CrashJournal journal;
            private SimulatedLoop loop;
            private Acceptor acceptor;
            private Proposer proposer;
            private boolean up;
            private long life;

            Founder(long id) {
                this.id = id;
                journal = new CrashJournal(agenda, random.split());
            }

            void start() {
                up = true;
                loop = new SimulatedLoop(agenda);
                acceptor = Acceptor.open(journal, loop);
                var ids = founders.stream().map(each -> each.id).toList();
                proposer = new Proposer(
                        (id + 100 * life++) << Integer.SIZE,
                        loop,
                        random.split(),
                        TimeUnit.SECONDS.toNanos(2),
                        name -> false,
                        (to, config, request) -> ask(founders.get((int) to - 1), request));
                proposer.adopt(VoterConfig.of(ids));
            }

            void crash() {
                up = false;
                loop.end();
                journal.crash();
            }

            private void ask(Founder to, Request request) {
                transmit(
                        this,
                        to,
                        request,
                        message -> to.acceptor.received(
                                (Request) message,
                                response -> transmit(
                                        to, this, response, answer -> proposer.received(to.id, (Response) answer))));
            }

            void operate() {
                var name = "register-" + random.nextInt(2);
                long seen = newest.getOrDefault(name, 0L);
                if (random.nextBoolean()) {
                    proposer.read(name).thenAccept(register -> completed(name, seen, register));
                } else {
                    long version = Math.max(0, seen - random.nextInt(2));
                    var value = (id + " " + random.nextLong()).getBytes(StandardCharsets.UTF_8);
                    proposer.change(name, version, value).thenAccept(register -> completed(name, seen, register));
                }
            }
        }

        private void transmit(
                Founder from, Founder to, PaxosMessage message, java.util.function.Consumer<PaxosMessage> receiver) {
            var bytes = Unpooled.buffer();
            PaxosCodec.write(bytes, message);
            int copies = random.nextInt(20) == 0 ? 2 : 1;
            for (int i = 0; i < copies; i++) {
                if (random.nextDouble() >= loss) {
                    agenda.after(random.nextLong(20_000_000), () -> {
                        if (from.up && to.up) {
                            to.loop.execute(() -> receiver.accept(PaxosCodec.read(bytes.duplicate())));
                        }
                    });
                }
            }
        }

        /** Records violations instead of throwing, because the calling future would swallow the exception. */
        private void completed(String name, long seen, Register register) {
            completed++;
            if (register.version() < seen) {
                violations.add(name + " has " + register + " after version " + seen);
            }
            var known = values.computeIfAbsent(name, any -> new HashMap<>())
                    .putIfAbsent(register.version(), register.value());
            if (known != null && !register.holds(known)) {
                violations.add(name + " has two values of version " + register.version());
            }
            newest.merge(name, register.version(), Math::max);
        }

        void run(long nanos, boolean withFaults) {
            long end = agenda.now() + nanos;
            while (agenda.now() < end) {
                agenda.runUntil(agenda.now() + random.nextLong(40_000_000));
                var one = founders.get(random.nextInt(founders.size()));
                if (one.up) {
                    one.operate();
                }
                if (withFaults && random.nextInt(20) == 0) {
                    injectFault(founders.get(random.nextInt(founders.size())));
                }
            }
        }

        private void injectFault(Founder one) {
            switch (random.nextInt(5)) {
                case 0 -> loss = random.nextDouble() * 0.4;
                case 1 -> {
                    if (one.up) {
                        one.crash();
                    }
                }
                case 2 -> one.loop.pause(random.nextBoolean());
                case 3 -> one.journal.refuse(random.nextBoolean() ? 1 : random.nextDouble() * 0.2);
                default -> {
                    if (!one.up) {
                        one.start();
                    }
                }
            }
        }

        void heal() {
            loss = 0;
            founders.forEach(each -> {
                each.loop.pause(false);
                each.journal.refuse(0);
                if (!each.up) {
                    each.start();
                }
            });
        }
    }
}
