package dev.casty.cluster.authority;

import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores registers in a shared journal. A register's version is the sequence number of its key's last entry. The
 * journal accepts only the next sequence number, which makes each append a compare-and-set.
 */
final class JournalAuthority implements Authority {
    private static final String PREFIX = "register:/";

    private final OpenSharedJournal journal;
    /** The last pending operation on each register, because a journal accepts only one at a time per key. */
    private final Map<String, CompletableFuture<Register>> last = new HashMap<>();

    JournalAuthority(OpenSharedJournal journal) {
        this.journal = journal;
    }

    @Override
    public CompletableFuture<Register> read(String name) {
        return inTurn(name, () -> readNow(name));
    }

    @Override
    public CompletableFuture<Register> change(String name, long version, byte[] value) {
        return inTurn(name, () -> write(name, version, value));
    }

    private CompletableFuture<Register> inTurn(String name, Supplier<CompletableFuture<Register>> operation) {
        var result = new CompletableFuture<Register>();
        CompletableFuture<Register> before;
        synchronized (last) {
            before = last.put(name, result);
        }
        if (before == null) {
            begin(name, operation, result);
        } else {
            var _ = before.whenComplete((register, failure) -> begin(name, operation, result));
        }
        return result;
    }

    private void begin(
            String name, Supplier<CompletableFuture<Register>> operation, CompletableFuture<Register> result) {
        var _ = operation.get().whenComplete((register, failure) -> {
            synchronized (last) {
                last.remove(name, result);
            }
            if (register == null) {
                result.completeExceptionally(new AuthorityUnavailableException(
                        "the journal could not read the register '" + name + "': " + failure));
            } else {
                result.complete(register);
            }
        });
    }

    private CompletableFuture<Register> readNow(String name) {
        return journal.readAsync(PREFIX + name)
                .thenApply(stored -> stored.entries().isEmpty()
                        ? Register.EMPTY
                        : new Register(
                                stored.sequence(), stored.entries().getLast().payload()));
    }

    /** Rethrows the failure if the write's outcome is unknown and the register is unchanged: it may still arrive. */
    private static Register certain(Register register, long version, JournalException cause) {
        if (cause instanceof JournalUnavailableException && register.version() == version) {
            throw cause;
        }
        return register;
    }

    private CompletableFuture<Register> write(String name, long version, byte[] value) {
        var refusal = new CompletableFuture<@Nullable JournalException>();
        var receipt = new CallbackReceipt(() -> refusal.complete(null), refusal::complete);
        journal.append(PREFIX + name, version + 1, Entry.Kind.SNAPSHOT, value.clone(), receipt);
        return refusal.thenCompose(cause -> cause == null
                ? CompletableFuture.completedFuture(new Register(version + 1, value))
                : readNow(name).thenApply(register -> certain(register, version, cause)));
    }
}
