package dev.casty.cluster.replicated.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.simulated.CrashJournal;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that at most one configuration is committed, and that the bootstrap completes once all founders are up. */
class VoterBootstrapTest {
    private static final int SEEDS = Depth.scaled(500);
    private static final long SECOND = 1_000_000_000;

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final List<NodeAddress> addresses = new ArrayList<>();
    private final List<Machine> machines = new ArrayList<>();
    private final Set<List<Long>> committed = new HashSet<>();
    private SplittableRandom random = new SplittableRandom(1);
    private double loss;

    /** A node that may crash and lose its disk. */
    private final class Machine implements VoterBootstrap.Effects {
        private final NodeAddress address;
        private CrashJournal journal = new CrashJournal(agenda, random.split());
        private List<NodeAddress> named = addresses;
        private long store;
        private SimulatedLoop loop = new SimulatedLoop(agenda);
        private VoterBootstrap bootstrap;
        private List<Long> founded = List.of();
        private final List<String> warnings = new ArrayList<>();
        private final List<String> notices = new ArrayList<>();
        private boolean up;
        private boolean heardFromAll = true;

        Machine(int number) {
            address = new NodeAddress("node-" + number, 7100);
            store = number;
        }

        void start() {
            up = true;
            loop = new SimulatedLoop(agenda);
            founded = List.of();
            bootstrap = new VoterBootstrap(named, address, store, VoterConfig.NONE, journal, loop, this);
            loop.execute(bootstrap::start);
        }

        void crash() {
            up = false;
            loop.end();
            journal.crash();
        }

        /** A new disk has a new storage ID. */
        void loseDisk() {
            journal = new CrashJournal(agenda, random.split());
            store += 100;
        }

        @Override
        public void send(NodeAddress to, BootstrapMessage message) {
            var bytes = Unpooled.buffer();
            message.write(bytes);
            for (var other : machines) {
                if (other.address.equals(to) && random.nextDouble() >= loss) {
                    agenda.after(random.nextLong(20_000_000), () -> other.receive(this, BootstrapMessage.read(bytes)));
                }
            }
        }

        private void receive(Machine from, BootstrapMessage message) {
            if (up) {
                loop.execute(() -> bootstrap.received(from.address, message, answer -> send(from.address, answer)));
            }
        }

        @Override
        public boolean hasHeardFromAll() {
            return heardFromAll;
        }

        @Override
        public void bootstrapped(List<Long> stores) {
            assertThat(founded).as("reported only once").isEmpty();
            founded = stores;
            committed.add(stores);
        }

        @Override
        public void info(String text) {
            notices.add(text);
        }

        @Override
        public void warn(String text) {
            warnings.add(text);
        }
    }

    private void add(int founders, int others) {
        for (int i = 1; i <= founders + others; i++) {
            machines.add(new Machine(i));
        }
        machines.stream().limit(founders).map(each -> each.address).forEach(addresses::add);
    }

    private void advance(long nanos) {
        agenda.runUntil(agenda.now() + nanos);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void allNodesLearnTheVotersOnceAllFoundersAreUp(int founders) {
        add(founders, 2);
        machines.forEach(Machine::start);
        advance(3 * SECOND);
        assertThat(machines)
                .allSatisfy(each -> assertThat(each.founded)
                        .isEqualTo(IntStream.rangeClosed(1, founders)
                                .mapToObj(Long::valueOf)
                                .toList()));
        assertThat(machines).allSatisfy(each -> assertThat(each.warnings).isEmpty());
    }

    @Test
    void theBootstrapWaitsForAllFoundersAndLogsAWarning() {
        add(3, 0);
        machines.get(0).start();
        machines.get(2).start();
        advance(60 * SECOND);
        assertThat(committed).isEmpty();
        assertThat(machines.get(0).warnings).singleElement().asString().contains("have not all met yet", "node-2:7100");
        machines.get(1).start();
        advance(3 * SECOND);
        assertThat(machines).allSatisfy(each -> assertThat(each.founded).containsExactly(1L, 2L, 3L));
    }

    @Test
    void aRestartedFounderRecoversTheVotersOnItsOwn() {
        add(3, 0);
        machines.forEach(Machine::start);
        advance(3 * SECOND);
        machines.forEach(Machine::crash);
        machines.get(1).start();
        advance(SECOND);
        assertThat(machines.get(1).founded).containsExactly(1L, 2L, 3L);
    }

    @Test
    void noSecondClusterIsBootstrappedAfterTheFoundersWereReplaced() {
        add(3, 0);
        machines.get(1).heardFromAll = false;
        machines.forEach(Machine::start);
        advance(3 * SECOND);
        assertThat(committed).as("a member may still know others").isEmpty();
        machines.get(1).bootstrap.learn(VoterConfig.of(List.of(7L, 8L, 9L)));
        machines.get(1).heardFromAll = true;
        advance(3 * SECOND);
        assertThat(machines).allSatisfy(each -> assertThat(each.founded).containsExactly(7L, 8L, 9L));
    }

    @Test
    void aFounderWithAFullDiskAgreesOnceSpaceIsAvailable() {
        add(3, 0);
        machines.get(1).journal.refuse(1);
        machines.forEach(Machine::start);
        advance(3 * SECOND);
        assertThat(committed).isEmpty();
        machines.get(1).journal.refuse(0);
        advance(3 * SECOND);
        assertThat(machines).allSatisfy(each -> assertThat(each.founded).containsExactly(1L, 2L, 3L));
    }

    @Test
    void aFounderThatLostItsJournalStopsVotingAndLogsAWarning() {
        add(3, 0);
        machines.forEach(Machine::start);
        advance(3 * SECOND);
        var one = machines.get(1);
        one.crash();
        one.loseDisk();
        one.start();
        advance(3 * SECOND);
        assertThat(one.founded).as("it may still ask the others").containsExactly(1L, 2L, 3L);
        assertThat(one.warnings).singleElement().asString().contains("node-2:7100", "different journal");
    }

    @Test
    void aNewNodeInARescuedClusterLogsANotice() {
        add(3, 0);
        var one = machines.get(1);
        one.start();
        advance(SECOND);
        one.bootstrap.received(
                addresses.getFirst(), new BootstrapMessage(false, addresses, 0, 9, List.of(9L), true), answer -> {});
        advance(SECOND);
        assertThat(one.founded).containsExactly(9L);
        assertThat(one.notices).singleElement().asString().contains("recreated by a rescue", "No action is needed");
        assertThat(one.warnings).isEmpty();
    }

    @Test
    void aNodeConfiguredWithDifferentFoundersLogsAWarning() {
        add(2, 1);
        machines.get(2).named = List.of(addresses.get(1), addresses.get(0));
        machines.forEach(Machine::start);
        advance(3 * SECOND);
        assertThat(machines.get(2).founded).isEmpty();
        assertThat(machines.get(2).warnings)
                .allSatisfy(each -> assertThat(each).contains("the same founders in the same order"));
    }

    @Test
    void atMostOneConfigurationIsCommittedUnderAnyFailures() {
        var complete = new LongAdder();
        long runs = Seeds.forEach(SEEDS, seed -> {
            var world = new VoterBootstrapTest();
            world.random = new SplittableRandom(seed);
            world.add(1 + (int) (seed % 5), 2);
            world.injectFaults();
            assertThat(world.committed).as("seed %d", seed).hasSizeLessThan(2);
            complete.add(world.committed.size());
        });
        Seeds.checkSample(runs, () -> assertThat(complete.sum()).as("foundings").isGreaterThan(runs / 4));
    }

    /** One founder always keeps its disk, because losing all of them would erase the cluster. */
    private void injectFaults() {
        loss = random.nextDouble() * 0.4;
        var keeper = machines.get(random.nextInt(addresses.size()));
        for (int step = 0; step < 200; step++) {
            advance(random.nextLong(200_000_000));
            var one = machines.get(random.nextInt(machines.size()));
            if (!one.up) {
                one.start();
            } else if (random.nextInt(4) == 0) {
                one.crash();
                if (one != keeper && random.nextInt(8) == 0) {
                    one.loseDisk();
                }
            }
        }
    }

    @Test
    void corruptInputIsDecodedOrRejectedAsMalformed() {
        var message = new BootstrapMessage(
                true,
                List.of(new NodeAddress("a", 1), new NodeAddress("bb", 65_535)),
                1,
                Long.MIN_VALUE,
                List.of(1L, 2L),
                true);
        var bytes = Unpooled.buffer();
        message.write(bytes);
        var whole = ByteBufUtil.getBytes(bytes);
        assertThat(BootstrapMessage.read(Unpooled.wrappedBuffer(whole))).isEqualTo(message);
        Seeds.forEach(Depth.scaled(200_000), seed -> {
            var chance = new SplittableRandom(seed);
            var input = whole.clone();
            for (int changes = chance.nextInt(4); changes >= 0; changes--) {
                input[chance.nextInt(input.length)] = (byte) chance.nextInt();
            }
            try {
                BootstrapMessage.read(Unpooled.wrappedBuffer(input, 0, chance.nextInt(input.length + 1)));
            } catch (MalformedException expected) {
                assertThat(expected.getMessage()).isNotBlank();
            }
        });
    }
}
