package dev.casty.cluster.authority;

import dev.casty.journal.OpenSharedJournal;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * The coordination store in which the nodes of a cluster record who owns which actors. It consists of named
 * compare-and-set registers, which must be linearizable: each operation takes effect atomically, at some point between
 * the call and the completion of its future. This interface is unrelated to the certificate authority in
 * {@link dev.casty.cluster.ClusterTls}.
 *
 * <p>By default, the cluster's {@linkplain dev.casty.cluster.ClusterConfig#founders founders} or its shared journal
 * provide the authority. Use {@link dev.casty.cluster.ClusterConfig.Builder#authority} to supply another
 * implementation. Each node writes a register four times per {@linkplain dev.casty.cluster.ClusterConfig#lease lease}
 * to renew the lease, and gives up its actors if it can't. The registers take about 100 KB in total, and must be
 * retained for as long as the nodes' journals are.
 *
 * <p>Implementations must be thread-safe and must not block. Futures may complete on any thread. If the outcome of an
 * operation can't be determined in time, its future fails with {@link AuthorityUnavailableException}; the operation may
 * then have taken effect, or may still do so later.
 *
 * <p>{@code AuthorityRule} in {@code casty-testkit} provides contract tests for implementations.
 *
 * @since 0.1.0
 */
public interface Authority {
    /** Reads a register. The future completes with {@link Register#EMPTY} if the register has never been written. */
    CompletableFuture<Register> read(String name);

    /**
     * Writes a register if it still has the expected version (compare-and-set). If several nodes write with the current
     * version concurrently, exactly one of them succeeds.
     *
     * @param name the register's name, at most 256 bytes in UTF-8
     * @param version the expected version, as last read by the caller; 0 if the register has never been written
     * @param value the new value, at most 64 KiB
     * @return a future for the register after the operation: the new value with the next version if the write
     *     succeeded, and otherwise the register's current content
     */
    CompletableFuture<Register> change(String name, long version, byte[] value);

    /**
     * Returns an authority that stores its registers in a journal that all nodes share. The caller remains responsible
     * for closing the journal.
     */
    static Authority in(OpenSharedJournal journal) {
        return new JournalAuthority(Objects.requireNonNull(journal, "journal"));
    }
}
