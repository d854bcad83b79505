package dev.casty.tests.handover;

import static org.awaitility.Awaitility.await;

import dev.casty.tests.handover.bank.BankProcess;
import dev.casty.tests.handover.bank.Operation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ConditionTimeoutException;

/** Carries out a {@link Plan} under load, and audits its actors. The sleeps only shape the load and the faults. */
final class Deployment {
    private static final Duration OVERLAP = Duration.ofSeconds(3);
    private static final Duration AFTERMATH = Duration.ofMillis(300);
    private static final Duration SETTLING = Duration.ofSeconds(45);
    private static final int BACKLOG = 40;
    private static final int REPETITIONS = 20;

    private final Plan plan;
    private final Platform platform;
    private final Random random;
    private final Findings findings;
    private final Ledger ledger;
    private final Client client;
    private final Load load;

    Deployment(Plan plan, Platform platform, long seed) {
        this.plan = plan;
        this.platform = platform;
        random = new Random(seed);
        findings = new Findings(plan);
        ledger = new Ledger(findings);
        client = new Client(ledger);
        load = new Load(plan.number(), client);
    }

    Findings findings() {
        return findings;
    }

    /** Returns the instance that remains. */
    Instance run(Instance old) throws Exception {
        platform.log(plan + " begins on " + old);
        client.routeTo(old);
        load.start(random.nextLong());
        Instance remaining;
        try {
            remaining = handOver(old, platform.start(plan.versions() == Plan.Versions.TO_RELEASE));
            load.finish();
        } finally {
            load.abort();
        }
        var latency = client.latency();
        long start = System.nanoTime();
        awaitPayments(Findings.Kind.STRANDED);
        long millis = (System.nanoTime() - start) / 1_000_000;
        int repeats = audit(remaining, Findings.Kind.STRANDED);
        System.out.printf("%s: %s; %d repeated mails; settled in %d ms%n", plan, latency, repeats, millis);
        findings.violations().forEach(each -> System.out.println("  " + each));
        return remaining;
    }

    /** Waits until all payments are stored. It uses only SQL, because a request could wake a stranded actor. */
    void awaitPayments(Findings.Kind ifMissing) {
        try {
            await().pollDelay(Duration.ZERO)
                    .atMost(SETTLING)
                    .until(() -> ledger.incomplete(platform.storedEntries()).isEmpty());
        } catch (ConditionTimeoutException _) {
            findings.add(ifMissing, "payments to " + ledger.incomplete(platform.storedEntries()));
        }
    }

    /** Checks every entry and mail, and returns the number of repeated mails. */
    int audit(Instance instance, Findings.Kind ifMissing) throws IOException, InterruptedException {
        client.routeTo(instance);
        for (var account : load.accounts()) {
            ledger.check(account, send(Operation.STATEMENT, account, 0), ifMissing);
        }
        var mails = platform.mails();
        return ledger.requests().stream()
                .filter(each -> each.operation() == Operation.DELIVER_MAILS || each.operation() == Operation.CALL_MAILS)
                .mapToInt(each -> mails.check(each, plan, findings, ifMissing))
                .sum();
    }

    /** Repeats some requests, which must get the same replies and change nothing. */
    void repeatRequests(Instance instance) throws InterruptedException {
        client.routeTo(instance);
        var requests = ledger.requests().stream()
                .filter(each -> each.operation() != Operation.READ)
                .toList();
        for (int i = 0; i < REPETITIONS; i++) {
            client.send(requests.get(random.nextInt(requests.size())), random);
        }
    }

    private Instance handOver(Instance old, Instance next) throws IOException, InterruptedException {
        load.raiseToFullRate();
        send(Operation.DELIVER_MAILS, load.accounts().getFirst(), BACKLOG);
        send(Operation.CALL_MAILS, load.accounts().getLast(), BACKLOG);
        routeAsPlanned(old, next);
        Thread.sleep(OVERLAP.dividedBy(2));
        switch (plan.fault()) {
            case PAUSE_OLD -> pause(old, next);
            case PAUSE_NEW -> pause(next, old);
            case NONE, KILL -> {}
        }
        routeAsPlanned(old, next);
        Thread.sleep(random.nextLong(OVERLAP.toMillis()));

        var leaving = plan.isCanceled() ? next : old;
        var remaining = plan.isCanceled() ? old : next;
        platform.log(leaving + " leaves");
        client.routeTo(remaining);
        if (plan.fault() == Plan.Fault.KILL) {
            leaving.kill();
        } else {
            leaving.stop();
        }
        platform.log(leaving + " has ended");
        Thread.sleep(AFTERMATH);
        return remaining;
    }

    private void routeAsPlanned(Instance old, Instance next) {
        switch (plan.traffic()) {
            case BOTH -> client.routeTo(old, next);
            case NEW -> client.routeTo(next);
            case OLD -> client.routeTo(old);
        }
    }

    /** Changes every account while an instance is paused, and has reads waiting for that instance when it resumes. */
    private void pause(Instance paused, Instance other) throws IOException, InterruptedException {
        paused.signal("STOP");
        platform.log(paused + " is paused");
        client.routeTo(other);
        Thread.sleep(BankProcess.LEASE.plusMillis(500));
        var reads = new ArrayList<CompletableFuture<String>>();
        for (var account : load.accounts()) {
            send(Operation.DEPOSIT, account, 1);
            reads.add(client.probe(paused, load.request(Operation.READ, account, account, 0)));
        }
        paused.signal("CONT");
        platform.log(paused + " is resumed");
        reads.forEach(CompletableFuture::join);
    }

    private String send(Operation operation, String account, int amount) throws InterruptedException {
        return client.send(load.request(operation, account, account, amount), random);
    }
}
