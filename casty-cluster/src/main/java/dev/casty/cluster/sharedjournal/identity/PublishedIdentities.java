package dev.casty.cluster.sharedjournal.identity;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.sharedjournal.identity.IdentityList.Entry;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Publishes this process's identity in a register, and caches those of the others. Write access to the register is what
 * makes a process a member. Thread-safe.
 *
 * <p>A process renews its entry every ten minutes, and removes the entries that it has seen unchanged for an hour, so
 * no two clocks are compared. An entry that is lost, as in a restore of the database, returns with the next refresh.
 */
public final class PublishedIdentities {
    /** The name is stored. */
    static final String REGISTER = "identities";

    private static final long RENEWAL_NANOS = Duration.ofMinutes(10).toNanos();
    private static final long EXPIRY_NANOS = Duration.ofHours(1).toNanos();

    /** Each conflict is another process's success, so this many can start at the same instant. */
    private static final int MAX_CONFLICTS = 256;

    private final Authority registers;
    private final String own;
    private final String address;
    private final LongSupplier nanoTime;

    private IdentityList known = IdentityList.EMPTY;
    private Map<Entry, Long> firstSeenNanos = Map.of();

    /** Numbers the operations, so that a late result doesn't replace a newer one. A restore may lower the version. */
    private long started;

    private long newestApplied;

    public PublishedIdentities(Authority registers, X509Certificate own, String address, LongSupplier nanoTime) {
        this.registers = registers;
        this.own = NodeIdentity.fingerprint(own);
        this.address = address;
        this.nanoTime = nanoTime;
    }

    /** Whether the certificate was published when the register was last read. */
    public boolean contains(X509Certificate certificate) {
        var fingerprint = NodeIdentity.fingerprint(certificate);
        synchronized (this) {
            return known.find(fingerprint).isPresent();
        }
    }

    /** Reads the register, and publishes this process's identity if that is missing or due for renewal. */
    public CompletableFuture<Void> refresh() {
        long number = nextNumber();
        return registers.read(REGISTER).thenCompose(register -> publishIfDue(register, number, MAX_CONFLICTS));
    }

    private synchronized long nextNumber() {
        return ++started;
    }

    private CompletableFuture<Void> publishIfDue(Register register, long number, int attemptsLeft) {
        var list = IdentityList.decode(register.value());
        byte[] renewed;
        synchronized (this) {
            remember(list, number);
            if (list.find(own).filter(each -> !isOlderThan(each, RENEWAL_NANOS)).isPresent()) {
                return CompletableFuture.completedFuture(null);
            }
            var entry = new Entry(own, address, Long.toString(register.version() + 1));
            renewed = list.with(entry, each -> isOlderThan(each, EXPIRY_NANOS)).encode();
        }
        if (attemptsLeft == 0) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("other processes keep changing the register " + REGISTER));
        }
        long next = nextNumber();
        return registers
                .change(REGISTER, register.version(), renewed)
                .thenCompose(result -> publishIfDue(result, next, attemptsLeft - 1));
    }

    private void remember(IdentityList list, long number) {
        if (number > newestApplied) {
            long now = nanoTime.getAsLong();
            var seen = new HashMap<Entry, Long>();
            list.entries().forEach(each -> seen.put(each, firstSeenNanos.getOrDefault(each, now)));
            firstSeenNanos = seen;
            known = list;
            newestApplied = number;
        }
    }

    private boolean isOlderThan(Entry entry, long nanos) {
        var since = firstSeenNanos.get(entry);
        return since != null && nanoTime.getAsLong() - since >= nanos;
    }
}
