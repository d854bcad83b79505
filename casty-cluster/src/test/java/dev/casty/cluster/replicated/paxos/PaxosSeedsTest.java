package dev.casty.cluster.replicated.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Names;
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
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * Checks that registers stay linearizable under message loss, duplication and delay, crashes, pauses and full disks:
 * each version has one value, and a read never returns a version older than one already observed.
 * Progress continues as long as every configuration that may be active has a majority of intact disks.
 */
class PaxosSeedsTest {
    private static final int SEEDS = Depth.of(15, 100, 6_000);
    private static final int NODES = 7;

    @Test
    void registersStayLinearizableWithFixedVoters() {
        var done = new LongAdder();
        long runs = Seeds.forEach(SEEDS, seed -> done.add(check(new World(seed, false)).completed));
        Seeds.checkSample(runs, () -> assertThat(done.sum()).isGreaterThan(runs * 100L));
    }

    /** Several nodes change the voters at once, and disks are lost. */
    @Test
    void registersStayLinearizableWhileVotersChange() {
        var reconfiguration = new LongAdder();
        var lost = new LongAdder();
        long runs = Seeds.forEach(SEEDS, seed -> {
            var world = check(new World(seed, true));
            reconfiguration.add(world.settled);
            lost.add(world.lostDisks);
        });
        Seeds.checkSample(runs, () -> {
            assertThat(reconfiguration.sum()).as("changes of founders").isGreaterThan(runs * 5L);
            assertThat(lost.sum()).as("lost disks").isGreaterThan(runs / 2);
        });
    }

    private static World check(World world) {
        world.run(TimeUnit.SECONDS.toNanos(15), true);
        world.heal();
        if (world.reconfigures) {
            world.run(TimeUnit.SECONDS.toNanos(4), false);
        }
        long before = world.completed;
        world.run(TimeUnit.SECONDS.toNanos(world.reconfigures ? 4 : 3), false);
        assertThat(world.violations).isEmpty();
        assertThat(world.completed).as("decisions after the faults").isGreaterThan(before + 10);
        return world;
    }

    private static final class World {
        private final boolean reconfigures;
        private final VirtualScheduler agenda = new VirtualScheduler();
        private final SplittableRandom random;
        private final List<Node> nodes = new ArrayList<>();
        private final List<VoterConfig> proposed = new ArrayList<>();
        private final Map<String, Map<Long, byte[]>> values = new HashMap<>();
        private final Map<String, Long> newest = new HashMap<>();
        /** With few voters, a few changes are enough to replace all voters that a lagging node knows. */
        private final int maxVoters;

        private double loss;
        private double crashes;
        private long settled;
        private long stores;
        private final List<String> violations = new ArrayList<>();
        private long completed;
        private int lostDisks;

        World(long seed, boolean reconfigures) {
            this.reconfigures = reconfigures;
            random = new SplittableRandom(seed);
            maxVoters = 2 + random.nextInt(4);
            for (int i = 0; i < (reconfigures ? NODES : maxVoters); i++) {
                nodes.add(new Node());
            }
            proposed.add(VoterConfig.of(nodes.stream()
                    .limit(reconfigures ? 1 + random.nextInt(maxVoters) : maxVoters)
                    .map(each -> each.store)
                    .toList()));
            nodes.forEach(Node::start);
        }

        private final class Node {
            private long store = ++stores;
            private CrashJournal journal = new CrashJournal(agenda, random.split());
            private SimulatedLoop loop = new SimulatedLoop(agenda);
            private Acceptor acceptor;
            private VoterConfigStore configs;
            private Proposer proposer;
            private Reconfiguration reconfiguration;
            private boolean up;
            private long life;

            void start() {
                up = true;
                loop = new SimulatedLoop(agenda);
                acceptor = new Acceptor(journal, loop);
                configs = new VoterConfigStore(journal, loop);
                long number = (store + 1000 * ++life) << Integer.SIZE;
                long timeout = TimeUnit.SECONDS.toNanos(2);
                Predicate<String> isBulk = _ -> reconfigures; // so that both kinds of register are tested
                proposer = new Proposer(number, loop, random.split(), timeout, isBulk, this::ask);
                reconfiguration = new Reconfiguration(number, loop, proposer, timeout, this::ask);
                loop.execute(() -> {
                    proposer.adopt(proposed.getFirst());
                    proposer.adopt(configs.newest());
                });
            }

            void crash() {
                if (up) {
                    up = false;
                    loop.end();
                    journal.crash();
                }
            }

            private void ask(long founder, VoterConfig config, Request request) {
                for (var to : nodes) {
                    if (to.store == founder) {
                        transmit(this, to, () -> to.asked(this, config, (Request) serialized(request)));
                    }
                }
            }

            private void asked(Node by, VoterConfig config, Request request) {
                long asked = store;
                configs.runUnder(
                        config,
                        () -> {
                            proposer.adopt(configs.newest());
                            acceptor.received(
                                    request,
                                    answer -> transmit(
                                            this, by, () -> by.answered(asked, (Response) serialized(answer))));
                        },
                        newer -> transmit(this, by, () -> by.proposer.adopt(newer)));
            }

            private void answered(long founder, Response answer) {
                if (answer instanceof Names names) {
                    reconfiguration.received(founder, names);
                } else {
                    proposer.received(founder, answer);
                }
            }

            void operate() {
                var name = "register-" + random.nextInt(reconfigures ? 4 : 2);
                long seen = newest.getOrDefault(name, 0L);
                if (random.nextBoolean()) {
                    proposer.read(name).thenAccept(register -> completed(name, seen, register));
                } else {
                    long version = Math.max(0, seen - random.nextInt(2));
                    var value = (store + " " + random.nextLong()).getBytes(StandardCharsets.UTF_8);
                    proposer.change(name, version, value).thenAccept(register -> completed(name, seen, register));
                }
            }

            void reconfigure() {
                loop.execute(() -> reconfiguration.reconfigure(
                        onRead -> onRead.accept(true),
                        now -> {
                            var next = another(now);
                            proposed.add(now);
                            proposed.add(next);
                            return next;
                        },
                        success -> settled += success ? 1 : 0));
            }
        }

        private Node anyNode() {
            return nodes.get(random.nextInt(nodes.size()));
        }

        private static PaxosMessage serialized(PaxosMessage message) {
            var bytes = Unpooled.buffer();
            PaxosCodec.write(bytes, message);
            return PaxosCodec.read(bytes);
        }

        private VoterConfig another(VoterConfig now) {
            boolean more = now.voters().size() == 1 || now.voters().size() < maxVoters && random.nextBoolean();
            var next = more
                    ? now.with(anyNode().store)
                    : now.without(now.voters().get(random.nextInt(now.voters().size())));
            return hasMajority(next, 0) ? next : now;
        }

        private boolean hasMajority(VoterConfig config, long without) {
            return nodes.stream()
                            .filter(each ->
                                    each.store != without && config.voters().contains(each.store))
                            .count()
                    >= config.majority();
        }

        /** Loses a disk unless that would cost a possibly active configuration its majority. */
        private void loseDisk(Node one) {
            // A change starts only from a settled configuration, so the earlier ones are obsolete.
            long over = proposed.get(proposed.size() - 1).number() - 1;
            if (proposed.stream().allMatch(each -> each.number() < over || hasMajority(each, one.store))) {
                lostDisks++;
                one.crash();
                one.store = ++stores;
                one.journal = new CrashJournal(agenda, random.split());
            }
        }

        private void transmit(Node from, Node to, Runnable arrives) {
            if (from.up && random.nextDouble() < crashes) {
                agenda.after(0, () -> {
                    if (crashes > 0) {
                        from.crash();
                    }
                });
            }
            long store = to.store;
            int copies = random.nextInt(20) == 0 ? 2 : 1;
            for (int i = 0; i < copies; i++) {
                if (from.up && random.nextDouble() >= loss) {
                    agenda.after(random.nextLong(20_000_000), () -> {
                        if (to.up && to.store == store) {
                            to.loop.execute(arrives);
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
            var known = values.computeIfAbsent(name, _ -> new HashMap<>())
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
                var one = anyNode();
                if (one.up) {
                    one.operate();
                }
                // Only some nodes change the voters. The others learn of it from a rejection or from a peer.
                if (reconfigures && one.up && random.nextBoolean() && nodes.indexOf(one) < (withFaults ? 3 : 1)) {
                    one.reconfigure();
                }
                if (random.nextInt(200) == 0) {
                    meet(anyNode(), anyNode());
                }
                if (withFaults && random.nextInt(20) == 0) {
                    injectFault(anyNode());
                }
            }
        }

        /** Nodes exchange their configurations when they connect. */
        private void meet(Node one, Node other) {
            if (one.up) {
                var known = one.proposer.config();
                transmit(one, other, () -> other.proposer.adopt(known));
            }
        }

        private void injectFault(Node one) {
            switch (random.nextInt(6)) {
                case 0 -> loss = random.nextDouble() * 0.3;
                case 1 -> crashes = random.nextInt(3) == 0 ? 0.01 : 0;
                case 2 -> one.loop.pause(random.nextBoolean());
                case 3 -> one.journal.refuse(random.nextBoolean() ? 1 : random.nextDouble() * 0.2);
                case 4 -> {
                    if (reconfigures) {
                        loseDisk(one);
                    } else {
                        one.crash();
                    }
                }
                default -> nodes.stream().filter(each -> !each.up).forEach(Node::start);
            }
        }

        void heal() {
            loss = 0;
            crashes = 0;
            nodes.forEach(each -> {
                each.loop.pause(false);
                each.journal.refuse(0);
                if (!each.up) {
                    each.start();
                }
            });
        }
    }
}
