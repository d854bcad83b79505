package dev.casty.cluster.sharedjournal.admission;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.transport.Loop;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node out of a shared journal that records another cluster id. Otherwise a second cluster would take over the
 * actors of the first while the first is stopped.
 *
 * <p>A node records its id only after it has joined, because a node that the running cluster rejects must not lock
 * that cluster out. Runs on the loop unless noted otherwise.
 */
public final class ClusterIdCheck {
    static final String REGISTER = "cluster-id";

    private static final Logger LOG = LoggerFactory.getLogger(ClusterIdCheck.class);
    private static final long RETRY_NANOS = 250_000_000;

    private final String clusterId;
    private final String node;
    private final RegisterClient registers;
    private final Loop loop;
    private final List<Runnable> waiting = new ArrayList<>();
    /** Null until the journal has answered. */
    private @Nullable Register recorded;

    private volatile @Nullable String refusal;

    public ClusterIdCheck(String clusterId, String node, RegisterClient registers, Loop loop) {
        this.clusterId = clusterId;
        this.node = node;
        this.registers = registers;
        this.loop = loop;
    }

    /** Runs a task when the recorded id has been read, which is retried until the journal answers. */
    public void whenRead(Runnable task) {
        if (recorded != null) {
            task.run();
            return;
        }
        waiting.add(task);
        if (waiting.size() == 1) {
            read();
        }
    }

    /** As {@link #whenRead}, but drops the task if the journal belongs to another cluster. */
    public void whenAccepted(Runnable task) {
        whenRead(() -> {
            if (refusal == null) {
                task.run();
            }
        });
    }

    private void read() {
        registers.read(REGISTER, register -> {
            if (register == null) {
                loop.schedule(RETRY_NANOS, this::read);
                return;
            }
            check(register);
            waiting.forEach(Runnable::run);
            waiting.clear();
        });
    }

    /** Records this node's id unless the journal has one, retrying until the journal answers. */
    public void record(Runnable done) {
        whenRead(() -> {
            if (recorded != null && recorded.version() > 0) {
                done.run();
                return;
            }
            registers.change(REGISTER, 0, clusterId.getBytes(StandardCharsets.UTF_8), register -> {
                if (register == null || register.version() == 0) {
                    loop.schedule(RETRY_NANOS, () -> record(done));
                } else {
                    check(register);
                    done.run();
                }
            });
        });
    }

    private void check(Register register) {
        recorded = register;
        if (register.version() == 0 || register.holds(clusterId.getBytes(StandardCharsets.UTF_8))) {
            return;
        }
        var owner = new String(register.value(), StandardCharsets.UTF_8);
        refusal = "The shared journal of " + node + " belongs to the cluster '" + owner + "', but this node's clusterId"
                + " is '" + clusterId + "'. Give each cluster its own tables. To rename the cluster, or to adopt a copy"
                + " of its database, stop the nodes that use these tables and run `casty-journal rename-cluster URL "
                + owner + " " + clusterId + "`, or call ClusterSystem.renameCluster";
        LOG.error("{}", refusal);
    }

    /** Returns why this node must not use the journal, if that is known. Thread-safe. */
    public Optional<String> refusal() {
        return Optional.ofNullable(refusal);
    }
}
