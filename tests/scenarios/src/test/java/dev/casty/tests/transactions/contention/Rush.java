package dev.casty.tests.transactions.contention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SharedMemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.SynchronousFileJournal;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import dev.casty.transaction.TransactionAbortedException;
import dev.casty.transaction.TransactionInDoubtException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * One simulated run of concurrent orders. In a <i>mild</i> run, the only fault is that the journal refuses transactions, which must not
 * fail an actor or lose a plain message. The other runs also have crashes, failing handlers and commits without a response.
 */
final class Rush implements Runnable {
    static final String INJECTED_REFUSAL = "a constraint is violated";

    private static final int ORDERS = 40;
    private static final int NODES = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final String storage;
    private final long seed;
    private final Consumer<String> count;
    private final Random random;
    private final boolean isMild;
    private final AtomicLong clock = new AtomicLong();
    private final List<Attempts> orders = new ArrayList<>();

    /** The system of each caller that has not returned. */
    private final List<ActorSystem> waiting = new ArrayList<>();

    Rush(String storage, long seed, Consumer<String> count) {
        this.storage = storage;
        this.seed = seed;
        this.count = count;
        random = new Random(new SplittableRandom(seed).nextLong());
        isMild = random.nextBoolean() && !storage.equals("shared");
    }

    @Override
    public void run() {
        switch (storage) {
            case "memory" -> inOneProcess(new MemoryJournal());
            case "database" -> inOneProcess(new SharedMemoryJournal());
            case "file" -> {
                var files = new SynchronousFileJournal();
                inOneProcess(files);
                files.delete();
            }
            default -> ClusterSimulation.runWithSharedJournal(seed, NODES, this::inCluster);
        }
    }

    private void inOneProcess(Journal synchronous) {
        var journal = new FlakyJournal(synchronous, random, count, isMild);
        Simulation.run(seed, journal, sim -> {
            if (random.nextInt(3) == 0) {
                sim.memoryBudget(1);
            }
            journal.misbehaveIn(sim);
            placeOrders(sim::system, sim::advance, () -> {
                sim.runPartly();
                journal.heal(); // a system can't wait for its journal while it starts
                if (random.nextInt(3) == 0) {
                    sim.restart();
                } else {
                    sim.crash();
                }
                journal.misbehaveIn(sim);
            });
            sim.advance(Duration.ofSeconds(1));
            journal.heal();
            sim.advance(PATIENCE);
            assertThat(Collections.frequency(waiting, sim.system()))
                    .as("callers that hang after %s", sim.events().received())
                    .isZero();
            var statements = statements(sim.system());
            sim.crash();
            assertThat(statements(sim.system()))
                    .as("the statements after a crash")
                    .isEqualTo(statements);
            check(statements);
            if (isMild) {
                checkContainment(sim.events().received(SystemEvent.ActorFailed.class));
            }
        });
    }

    private void inCluster(ClusterSimulation sim) {
        sim.advance(Duration.ofSeconds(10));
        if (random.nextInt(3) == 0) {
            sim.memoryBudget(1);
        }
        placeOrders(() -> sim.node(random.nextInt(NODES)), time -> sim.advance(time.multipliedBy(4)), () -> {
            int node = random.nextInt(NODES);
            if (random.nextBoolean()) {
                sim.kill(node);
                sim.restart(node);
            } else {
                sim.cutJournal(node, true);
                sim.advance(Duration.ofMillis(random.nextInt(1, 20)));
                sim.cutJournal(node, false);
            }
            sim.advance(Duration.ofSeconds(random.nextInt(10)));
        });
        sim.advance(PATIENCE);
        IntStream.range(0, NODES)
                .forEach(each -> assertThat(waiting).as("callers that hang").doesNotContain(sim.node(each)));
        check(statements(sim.node(0)));
    }

    private void placeOrders(Supplier<ActorSystem> systems, Consumer<Duration> sleep, Runnable fault) {
        var kinds = Stream.of(Order.Kind.values())
                .filter(each -> each == Order.Kind.TRANSFER || (isPossible(each) && random.nextBoolean()))
                .toList();
        int idsOfFour = random.nextInt(5);
        int maxPauseMillis = random.nextInt(2, 40);
        for (int number = 0; number < ORDERS; number++) {
            orders.add(new Attempts(Order.random(number, kinds, idsOfFour, random), clock::incrementAndGet));
            call(systems.get(), orders.getLast());
            var earlier = orders.get(Math.max(0, number - random.nextInt(6)));
            if (earlier.order.hasId() && random.nextInt(3) == 0) {
                count.accept("repetitions");
                call(systems.get(), earlier);
            }
            if (random.nextInt(3) == 0) {
                sleep.accept(Duration.ofMillis(random.nextInt(maxPauseMillis)));
            }
            if (!isMild && random.nextInt(ORDERS) == 0) {
                count.accept("interruptions");
                fault.run();
            }
        }
    }

    private boolean isPossible(Order.Kind kind) {
        return switch (kind) {
            case FAILURE -> !isMild;
            case TICKET -> !storage.equals("file"); // which has no event log
            default -> true;
        };
    }

    private void call(ActorSystem system, Attempts attempts) {
        waiting.add(system);
        system.actor("caller-" + clock.incrementAndGet(), PuppetRef.spec(new Script()))
                .send(new Puppet.Act(ctx -> {
                    attempts.makeOne(system);
                    waiting.remove(system);
                }));
    }

    private static List<Purse.Line> statements(ActorSystem system) {
        return IntStream.range(0, Order.PURSES)
                .boxed()
                .flatMap(each -> PurseRef.of(system, each).ask(new Purse.GetStatement()).stream())
                .toList();
    }

    private void check(List<Purse.Line> statements) {
        var history = orders.stream()
                .flatMap(each -> each.check(statements, !isMild).stream())
                .filter(each -> !each.accesses().isEmpty())
                .toList();
        SerialOrder.check(history);
        checkNumbers(statements, Order.Kind.VOUCHER, Voucher.MAX_USES);
        checkNumbers(statements, Order.Kind.TICKET, ORDERS);
        history.forEach(each -> count.accept(
                each.name().startsWith("echo") ? "echoes" : each.name().split("-", -1)[0]));
    }

    /** The amounts must count from 1 up to a limit, and then start again. */
    private static void checkNumbers(List<Purse.Line> statements, Order.Kind kind, int limit) {
        var numbers = statements.stream()
                .filter(each -> each.memo().startsWith(kind.name()))
                .map(each -> each.access().cents())
                .sorted()
                .toList();
        assertThat(numbers)
                .as("the numbers of each %s", kind)
                .isEqualTo(LongStream.range(0, numbers.size())
                        .map(each -> each % limit + 1)
                        .sorted()
                        .boxed()
                        .toList());
    }

    /** A refused commit is a permanent failure only of its own transaction. */
    private void checkContainment(List<SystemEvent.ActorFailed> failures) {
        if (!failures.isEmpty()) {
            throw new AssertionError(
                    "an actor has failed: " + failures, failures.getFirst().cause());
        }
        for (var each : orders) {
            assertThat(each.failures()).as("the failures of %s", each.order).allMatch(Rush::isExpectedInMildRun);
        }
    }

    private static boolean isExpectedInMildRun(RuntimeException failure) {
        return failure instanceof TransactionAbortedException aborted
                ? aborted.isTemporary() || String.valueOf(aborted.getMessage()).contains(INJECTED_REFUSAL)
                : failure instanceof TransactionInDoubtException; // after a short timeout
    }
}
