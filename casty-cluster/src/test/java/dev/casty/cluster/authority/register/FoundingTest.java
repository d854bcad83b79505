package dev.casty.cluster.authority.register;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.simulated.Agenda;
import dev.casty.cluster.simulated.CrashJournal;
import dev.casty.cluster.simulated.SimulatedLoop;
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
class FoundingTest {
    private static final int SEEDS = Depth.scaled(500);
    private static final long SECOND = 1_000_000_000;

    private final Agenda agenda = new Agenda();
    private final List<NodeAddress> addresses = new ArrayList<>();
    private final List<Machine> machines = new ArrayList<>();
    private final Set<List<Long>> inForce = new HashSet<>();
    private SplittableRandom random = new SplittableRandom(1);
    private double loss;

    /** A node that may crash and lose its disk. */
    private final class Machine implements Founding.Effects {
        private final NodeAddress address;
        private CrashJournal journal = new CrashJournal(agenda, random.split());
        private List<NodeAddress> named = addresses;
        private long store;
        private SimulatedLoop loop = new SimulatedLoop(agenda);
        private Founding founding;
        private List<Long> founded = List.of();
        private final List<String> complaints = new ArrayList<>();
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
            founding = Founding.open(named, address, store, Charter.NONE, journal, loop, this);
            loop.execute(founding::begin);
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
        public void send(NodeAddress to, FoundingMessage message) {
            var bytes = Unpooled.buffer();
            message.write(bytes);
            for (var other : machines) {
                if (other.address.equals(to) && random.nextDouble() >= loss) {
                    agenda.after(random.nextLong(20_000_000), () -> other.receive(this, FoundingMessage.read(bytes)));
                }
            }
        }

        private void receive(Machine from, FoundingMessage message) {
            if (up) {
                loop.execute(() -> founding.received(from.address, message, answer -> send(from.address, answer)));
            }
        }

        @Override
        public boolean hasHeardFromAll() {
            return heardFromAll;
        }

        @Override
        public void founded(List<Long> stores) {
            assertThat(founded).as("reported only once").isEmpty();
            founded = stores;
            inForce.add(stores);
        }

        @Override
        public void inform(String text) {
            notices.add(text);
        }

        @Override
        public void complain(String text) {
            complaints.add(text);
        }
    }

    private void add(int founders, int others) {
        for (int i = 1; i <= founders + others; i++) {
            machines.add(new Machine(i));
        }
        machines.stream().limit(founders).map(each -> each.address).forEach(addresses::add);
    }

    private void pass(long nanos) {
        agenda.runUntil(agenda.now() + nanos);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void allNodesLearnTheVotersOnceAllFoundersAreUp(int founders) {
        add(founders, 2);
        machines.forEach(Machine::start);
        pass(3 * SECOND);
        assertThat(machines)
                .allSatisfy(each -> assertThat(each.founded)
                        .isEqualTo(IntStream.rangeClosed(1, founders)
                                .mapToObj(Long::valueOf)
                                .toList()));
        assertThat(machines).allSatisfy(each -> assertThat(each.complaints).isEmpty());
    }

    @Test
    void theBootstrapWaitsForAllFoundersAndLogsAWarning() {
        add(3, 0);
        machines.get(0).start();
        machines.get(2).start();
        pass(60 * SECOND);
        assertThat(inForce).isEmpty();
        assertThat(machines.get(0).complaints)
                .singleElement()
                .asString()
                .contains("have not all met yet", "node-2:7100");
        machines.get(1).start();
        pass(3 * SECOND);
        assertThat(machines).allSatisfy(each -> assertThat(each.founded).containsExactly(1L, 2L, 3L));
    }

    @Test
    void aRestartedFounderRecoversTheVotersOnItsOwn() {
        add(3, 0);
        machines.forEach(Machine::start);
        pass(3 * SECOND);
        machines.forEach(Machine::crash);
        machines.get(1).start();
        pass(SECOND);
        assertThat(machines.get(1).founded).containsExactly(1L, 2L, 3L);
    }

    @Test
    void noSecondClusterIsBootstrappedAfterTheFoundersWereReplaced() {
        add(3, 0);
        machines.get(1).heardFromAll = false;
        machines.forEach(Machine::start);
        pass(3 * SECOND);
        assertThat(inForce).as("a member may still know others").isEmpty();
        machines.get(1).founding.learn(Charter.of(List.of(7L, 8L, 9L)));
        machines.get(1).heardFromAll = true;
        pass(3 * SECOND);
        assertThat(machines).allSatisfy(each -> assertThat(each.founded).containsExactly(7L, 8L, 9L));
    }

    @Test
    void aFounderWithAFullDiskAgreesOnceSpaceIsAvailable() {
        add(3, 0);
        machines.get(1).journal.refuse(1);
        machines.forEach(Machine::start);
        pass(3 * SECOND);
        assertThat(inForce).isEmpty();
        machines.get(1).journal.refuse(0);
        pass(3 * SECOND);
        assertThat(machines).allSatisfy(each -> assertThat(each.founded).containsExactly(1L, 2L, 3L));
    }

    @Test
    void aFounderThatLostItsJournalStopsVotingAndLogsAWarning() {
        add(3, 0);
        machines.forEach(Machine::start);
        pass(3 * SECOND);
        var one = machines.get(1);
        one.crash();
        one.loseDisk();
        one.start();
        pass(3 * SECOND);
        assertThat(one.founded).as("it may still ask the others").containsExactly(1L, 2L, 3L);
        assertThat(one.complaints).singleElement().asString().contains("node-2:7100", "different journal");
    }

    @Test
    void aNewNodeInARescuedClusterLogsANotice() {
        add(3, 0);
        var one = machines.get(1);
        one.start();
        pass(SECOND);
        one.founding.received(
                addresses.getFirst(), new FoundingMessage(false, addresses, 0, 9, List.of(9L), true), answer -> {});
        pass(SECOND);
        assertThat(one.founded).containsExactly(9L);
        assertThat(one.notices).singleElement().asString().contains("recreated by a rescue", "No action is needed");
        assertThat(one.complaints).isEmpty();
    }

    @Test
    void aNodeConfiguredWithDifferentFoundersLogsAWarning() {
        add(2, 1);
        machines.get(2).named = List.of(addresses.get(1), addresses.get(0));
        machines.forEach(Machine::start);
        pass(3 * SECOND);
        assertThat(machines.get(2).founded).isEmpty();
        assertThat(machines.get(2).complaints)
                .allSatisfy(each -> assertThat(each).contains("the same founders in the same order"));
    }

    @Test
    void atMostOneConfigurationIsCommittedUnderAnyFailures() {
        var complete = new LongAdder();
        Seeds.forEach(SEEDS, seed -> {
            var world = new FoundingTest();
            world.random = new SplittableRandom(seed);
            world.add(1 + (int) (seed % 5), 2);
            world.trouble();
            assertThat(world.inForce).as("seed %d", seed).hasSizeLessThan(2);
            complete.add(world.inForce.size());
        });
        Seeds.checkSample(
                SEEDS, () -> assertThat(complete.sum()).as("foundings").isGreaterThan(SEEDS / 4));
    }

    /** One founder always keeps its disk, because losing all of them would erase the cluster. */
    private void trouble() {
        loss = random.nextDouble() * 0.4;
        var keeper = machines.get(random.nextInt(addresses.size()));
        for (int step = 0; step < 200; step++) {
            pass(random.nextLong(200_000_000));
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
        var message = new FoundingMessage(
                true,
                List.of(new NodeAddress("a", 1), new NodeAddress("bb", 65_535)),
                1,
                Long.MIN_VALUE,
                List.of(1L, 2L),
                true);
        var bytes = Unpooled.buffer();
        message.write(bytes);
        var whole = ByteBufUtil.getBytes(bytes);
        assertThat(FoundingMessage.read(Unpooled.wrappedBuffer(whole))).isEqualTo(message);
        Seeds.forEach(Depth.scaled(200_000), seed -> {
            var chance = new SplittableRandom(seed);
            var input = whole.clone();
            for (int changes = chance.nextInt(4); changes >= 0; changes--) {
                input[chance.nextInt(input.length)] = (byte) chance.nextInt();
            }
            try {
                FoundingMessage.read(Unpooled.wrappedBuffer(input, 0, chance.nextInt(input.length + 1)));
            } catch (MalformedException expected) {
                assertThat(expected.getMessage()).isNotBlank();
            }
        });
    }
}
