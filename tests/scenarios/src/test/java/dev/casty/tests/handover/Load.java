package dev.casty.tests.handover;

import dev.casty.tests.handover.bank.Operation;
import dev.casty.tests.handover.bank.Request;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The customers of one deployment, who arrive at a fixed rate. Each deployment has its own actors, so that a later one
 * doesn't wake what an earlier one has stranded.
 */
final class Load {
    private static final int ACCOUNTS = 8;
    private static final int MAX_CUSTOMERS = 48;
    private static final int MAX_CENTS = 1_000;
    private static final Duration INITIAL_INTERVAL = Duration.ofMillis(100);
    private static final Duration INTERVAL = Duration.ofMillis(20);
    private static final List<Operation> MIX = List.of(
            Operation.READ,
            Operation.READ,
            Operation.READ_IN_HANDLER,
            Operation.DEPOSIT,
            Operation.DELIVERY,
            Operation.TRANSACTION,
            Operation.SAGA,
            Operation.TIP,
            Operation.EMPTY_JAR,
            Operation.ESCROW,
            Operation.DELIVER_MAILS,
            Operation.CALL_MAILS);

    private final int deployment;
    private final Client client;
    private final List<String> accounts;
    private final AtomicInteger ids = new AtomicInteger();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Queue<Future<?>> tasks = new ConcurrentLinkedQueue<>();
    private volatile Duration interval = INITIAL_INTERVAL;
    private volatile boolean isOver;

    Load(int deployment, Client client) {
        this.deployment = deployment;
        this.client = client;
        accounts = IntStream.range(0, ACCOUNTS)
                .mapToObj(each -> "account-" + deployment + "-" + each)
                .toList();
    }

    List<String> accounts() {
        return accounts;
    }

    Request request(Operation operation, String source, String target, int amount) {
        return new Request(
                operation, operation + "-" + deployment + "-" + ids.incrementAndGet(), source, target, amount);
    }

    /** Starts at a low rate, which leaves CPU time for the new instance to start. */
    void start(long seed) {
        tasks.add(threads.submit(() -> admitCustomers(new Random(seed))));
    }

    void raiseToFullRate() {
        interval = INTERVAL;
    }

    /** Admits no more customers, and waits for the present ones. */
    void finish() throws InterruptedException, ExecutionException {
        isOver = true;
        while (!tasks.isEmpty()) {
            tasks.remove().get();
        }
    }

    void abort() {
        threads.shutdownNow();
    }

    private Void admitCustomers(Random seeds) throws InterruptedException {
        var permits = new Semaphore(MAX_CUSTOMERS);
        while (!isOver) {
            permits.acquire();
            var random = new Random(seeds.nextLong());
            tasks.add(threads.submit(() -> {
                try {
                    visit(random);
                    return null;
                } finally {
                    permits.release();
                }
            }));
            Thread.sleep(interval);
        }
        return null;
    }

    private void visit(Random random) throws InterruptedException {
        for (var request : script(random)) {
            client.send(request, random);
            if (request.operation() != Operation.READ && random.nextInt(8) == 0) {
                client.send(request, random);
            }
            if (request.operation() == Operation.ESCROW || request.operation() == Operation.EMPTY_JAR) {
                Thread.sleep(random.nextInt(500)); // lets the lease move while there is a stash or a tombstone
            }
        }
    }

    private List<Request> script(Random random) {
        int index = random.nextInt(ACCOUNTS);
        var source = accounts.get(index);
        var target = accounts.get((index + random.nextInt(1, ACCOUNTS)) % ACCOUNTS);
        int cents = random.nextInt(1, MAX_CENTS);
        var operation = MIX.get(random.nextInt(MIX.size()));
        var request = request(operation, source, target, cents);
        return switch (operation) {
            case DEPOSIT, TRANSACTION, SAGA -> List.of(request, request(Operation.READ, source, target, 0));
            case ESCROW -> List.of(request, new Request(Operation.RELEASE, request.id(), source, target, cents));
            case DELIVER_MAILS, CALL_MAILS -> List.of(request(operation, source, target, 3));
            // No other customer uses this jar, so only its reminder can pay the second tip.
            case EMPTY_JAR ->
                Stream.of(Operation.TIP, Operation.EMPTY_JAR, Operation.TIP)
                        .map(each -> request(each, request.id(), target, cents))
                        .toList();
            default -> List.of(request);
        };
    }
}
