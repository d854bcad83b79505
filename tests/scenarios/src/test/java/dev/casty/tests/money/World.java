package dev.casty.tests.money;

import dev.casty.saga.StepRefusedException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Everything outside the simulated process: an idempotent bank, and the faults of all sites. */
public final class World {
    /** Careless code reaches its services statically. Runs are sequential. */
    private static final AtomicReference<World> CURRENT = new AtomicReference<>();

    static final String BEFORE = "-before";
    static final String AFTER = "-after";

    private final Faults faults;
    private final Supplier<Duration> time;
    private final Set<String> reached = new HashSet<>();
    private final Map<String, Payment> payments = new HashMap<>();
    private int attempts;
    private boolean hasRefused;

    private record Payment(String account, long euros) {}

    private World(Faults faults, Supplier<Duration> time) {
        this.faults = faults;
        this.time = time;
    }

    static World install(Faults faults, Supplier<Duration> time) {
        var world = new World(faults, time);
        CURRENT.set(world);
        return world;
    }

    public static World current() {
        return Objects.requireNonNull(CURRENT.get());
    }

    /** Returns false only for the first invocation. */
    public boolean isRetry() {
        return attempts++ > 0;
    }

    /** Fails or refuses if the site has such a fault. */
    public void request(String site) {
        boolean isFirst = reached.add(site);
        if (site.equals(faults.failing()) && (isFirst || time.get().compareTo(faults.outage()) < 0)) {
            throw new IllegalStateException(site + " is down");
        }
        if (site.equals(faults.refusing())) {
            hasRefused = true;
            throw new StepRefusedException(site + " refuses");
        }
    }

    /** Does an account's work between two requests, either of which may fail or refuse. */
    public void around(String account, Runnable work) {
        request(account + BEFORE);
        work.run();
        request(account + AFTER);
    }

    /** Pays once for each id. During an outage, the bank pays and its response is lost. */
    public void pay(String id, String account, long euros) {
        var payment = new Payment(account, euros);
        try {
            request(account);
        } catch (IllegalStateException lostResponse) {
            payments.putIfAbsent(id, payment);
            throw lostResponse;
        }
        payments.putIfAbsent(id, payment);
    }

    /** Reverses the payment if there is one, and blocks its id. */
    public void cancel(String id) {
        payments.put(id, new Payment("", 0));
    }

    long bankBalance(String account) {
        return payments.values().stream()
                .filter(each -> each.account().equals(account))
                .mapToLong(Payment::euros)
                .sum();
    }

    boolean isCrashDue() {
        return reached.contains(faults.crashing());
    }

    boolean hasRefused() {
        return hasRefused;
    }
}
