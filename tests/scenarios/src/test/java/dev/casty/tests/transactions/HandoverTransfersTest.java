package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.NoReplyException;
import dev.casty.RequestConflictException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.postgres.PostgresJournal;
import dev.casty.tests.fixtures.TestSchema;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Two instances take turns at a journal while clients move money through both, by transactions and deliveries. The accounts are
 * passivated and deleted all the time, and the instances lose their connections, are evicted and are replaced.
 */
@Slow
class HandoverTransfersTest {
    private static final int JARS = 8;
    private static final int CLIENTS = 6;
    private static final long INITIAL_BALANCE = 1_000_000;
    private static final int TRANSFERS_PER_CLIENT = Depth.of(20, 30, 2_000);
    private static final int TRANSFERS_PER_FAULT = 40;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final TestSchema schema = TestSchema.create();
    private final AtomicReferenceArray<ActorSystem> instances = new AtomicReferenceArray<>(2);
    private final AtomicLongArray expected = new AtomicLongArray(JARS);
    private final AtomicInteger transfers = new AtomicInteger();

    @Test
    void everyTransferTakesEffectOnce() {
        Seeds.once(seed -> {
            for (int i = 0; i < instances.length(); i++) {
                schema.execute("CREATE ROLE " + role(i) + " SUPERUSER LOGIN PASSWORD 'x'");
                instances.set(i, start(i));
            }
            try {
                run(new SplittableRandom(seed));
            } finally {
                IntStream.range(0, instances.length())
                        .forEach(each -> instances.get(each).close());
            }
        });
    }

    private void run(SplittableRandom random) {
        for (int i = 0; i < JARS; i++) {
            JarRef.of(instances.get(0), i).ask(new Jar.Put(INITIAL_BALANCE));
            expected.set(i, INITIAL_BALANCE);
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var clients = CompletableFuture.allOf(random.longs(CLIENTS)
                    .mapToObj(
                            each -> CompletableFuture.runAsync(() -> transferAll(new SplittableRandom(each)), threads))
                    .toArray(CompletableFuture[]::new));
            for (int fault = random.nextInt(3); !clients.isDone(); fault++) {
                int goal = transfers.get() + TRANSFERS_PER_FAULT;
                awaitTransfers(goal, clients);
                inject(fault % 3, random.nextInt(instances.length()));
            }
            clients.join();
        }
        instances.get(0).close();

        var all = IntStream.range(0, JARS).boxed().toList();
        assertThat(all).as("money has moved").anyMatch(each -> expected.get(each) != INITIAL_BALANCE);
        await().atMost(PATIENCE)
                .ignoreExceptionsInstanceOf(AskException.class)
                .untilAsserted(() -> assertThat(all.stream().map(this::balance))
                        .containsExactlyElementsOf(
                                all.stream().map(expected::get).toList()));
        // A duplicate could still arrive, so the balances must also be right once no delivery is pending.
        var operations = instances.get(1).inspector().operations();
        var deliveries = EffectFilter.all().ofKind(EffectReport.Kind.DELIVERY);
        await().atMost(PATIENCE).untilAsserted(() -> {
            var page = operations.effects(deliveries, "", 10).join();
            assertThat(page.gaps()).isEmpty();
            assertThat(page.effects()).isEmpty();
        });
        assertThat(all.stream().map(this::balance))
                .containsExactlyElementsOf(all.stream().map(expected::get).toList());
    }

    private void awaitTransfers(int goal, CompletableFuture<?> clients) {
        await().atMost(PATIENCE).until(() -> clients.isDone() || transfers.get() >= goal);
    }

    private long balance(int jar) {
        return JarRef.of(instances.get(1), jar).ask(new Jar.Count());
    }

    private void inject(int fault, int instance) {
        var disconnect =
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '" + role(instance) + "'";
        switch (fault) {
            case 0 -> schema.execute(disconnect);
            case 1 -> instances.getAndSet(instance, start(instance)).close();
            default -> {
                schema.execute("ALTER ROLE " + role(instance) + " NOLOGIN");
                schema.execute(disconnect);
                var other = JarRef.of(instances.get(1 - instance), JARS);
                await().atMost(PATIENCE)
                        .ignoreExceptionsInstanceOf(AskException.class)
                        .untilAsserted(() -> other.ask(new Jar.Put(1)));
                schema.execute("ALTER ROLE " + role(instance) + " LOGIN");
            }
        }
    }

    private void transferAll(SplittableRandom random) {
        for (int i = 0; i < TRANSFERS_PER_CLIENT; i++) {
            int from = random.nextInt(JARS);
            int to = (from + random.nextInt(1, JARS)) % JARS;
            var transfer = transfer(
                    random.nextInt(8), Long.toString(random.nextLong()), from, to, random.nextLong(1, 100_000));
            long moved = sendUntilAnswered(transfer, random);
            if (random.nextInt(4) == 0) {
                assertThat(sendUntilAnswered(transfer, random))
                        .as("a repetition")
                        .isEqualTo(moved);
            }
            expected.addAndGet(from, -moved);
            expected.addAndGet(to, moved);
            transfers.incrementAndGet();
        }
    }

    /** Returns an idempotent request, which returns the amount that it has moved. */
    private static ToLongFunction<ActorSystem> transfer(int kind, String id, int fromJar, int toJar, long cents) {
        return system -> {
            var from = JarRef.of(system, fromJar);
            var to = JarRef.of(system, toJar);
            if (kind < 3) {
                from.once(id).ask(new Jar.Pay(toJar, cents));
                return cents;
            }
            return system.transaction(from, to).once(id).call(tx -> {
                if (kind == 3) {
                    long all = from.within(tx).ask(new Jar.Empty());
                    to.within(tx).ask(new Jar.Put(all));
                    return all;
                }
                to.within(tx).ask(new Jar.Put(cents)); // first, so that a refusal has something to roll back
                from.within(tx).ask(new Jar.Take(cents));
                return cents;
            });
        };
    }

    private long sendUntilAnswered(ToLongFunction<ActorSystem> transfer, SplittableRandom random) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return transfer.applyAsLong(instances.get(random.nextInt(instances.length())));
            } catch (InsufficientFunds refusal) {
                return 0;
            } catch (RequestConflictException | NoReplyException e) {
                throw new AssertionError("a repetition must get the stored reply", e);
            } catch (AskException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
            }
        }
    }

    private ActorSystem start(int instance) {
        var url = schema.url().replaceFirst("user=[^&]*", "user=" + role(instance)) + "&password=x";
        return ActorSystem.builder()
                .journal(PostgresJournal.at(url).schema(schema.name()).handover(true))
                .build();
    }

    private String role(int instance) {
        return schema.name() + "_" + instance;
    }
}
