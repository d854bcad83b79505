package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.replicated.quorum.ReplicationMessage.Request;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Response;
import dev.casty.cluster.simulated.CrashJournal;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.journal.WakeTime;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** A simulated node with a store, a backup and, while it believes that it owns the shard, a primary. */
final class SimulatedReplica implements QuorumPrimary.Effects {
    private static final long TICK_NANOS = 100_000_000;
    private static final long TIMEOUT_NANOS = 1_500_000_000;

    final int number;
    final CrashJournal journal;
    private final ReplicationSimulation world;
    private final SplittableRandom random;
    private SimulatedLoop loop;
    boolean up;
    private ReplicaStore store;
    private BackupReplica backup;
    private ReplicaTraffic traffic;
    QuorumPrimary primary;
    /** The reason why its last primary closed. */
    String closeReason = "";

    SimulatedReplica(ReplicationSimulation world, int number, SplittableRandom random) {
        this.world = world;
        this.number = number;
        this.random = random;
        journal = new CrashJournal(world.agenda, random.split());
    }

    long id() {
        return number + 1;
    }

    void start() {
        up = true;
        loop = new SimulatedLoop(world.agenda);
        store = new ReplicaStore(journal, loop, _ -> WakeTime.NEVER, (key, millis) -> {});
        backup = new BackupReplica(store);
        // In tiny windows, transfers take turns and backups fall behind all the time.
        traffic = random.nextBoolean()
                ? new ReplicaTraffic(new NoLargeEntries())
                : new ReplicaTraffic(1, 1, new NoLargeEntries());
        loop.schedule(TICK_NANOS, this::tick);
    }

    void crash() {
        up = false;
        loop.end();
        journal.crash();
        primary = null;
    }

    void pause(boolean on) {
        loop.pause(on);
    }

    private void tick() {
        if (primary != null) {
            primary.tick(TIMEOUT_NANOS);
        }
        loop.schedule(TICK_NANOS, this::tick);
    }

    // ---- primary

    void own(ReplicationSimulation.Grant grant) {
        loop.execute(() -> {
            if (primary != null) {
                primary.close("it owns another epoch");
            }
            primary = new QuorumPrimary(
                    world.shard,
                    grant.epoch(),
                    new QuorumPrimary.ReplicaSet(id(), grant.replicas(), grant.former(), grant.baseline()),
                    store,
                    traffic,
                    this);
            primary.start();
        });
    }

    @Override
    public void send(long to, ReplicationMessage message) {
        world.send(this, (int) to - 1, message);
    }

    @Override
    public void synced(QuorumPrimary synced) {
        var mine = loop;
        world.askToOpen(
                synced.baseline(),
                () -> mine.execute(() -> {
                    if (primary == synced && !synced.isClosed()) {
                        synced.open();
                        world.keys.forEach(
                                key -> synced.read(key, copy -> world.checker.opened(key, WriteHistory.of(copy))));
                    }
                }));
    }

    @Override
    public void closed(QuorumPrimary closed, String why) {
        closeReason = why;
        if (primary == closed) {
            primary = null;
        }
    }

    /** Simulates a client's write, if this node has an open primary. */
    void change(String key) {
        var owner = primary;
        if (!up || loop.isPaused() || owner == null || !owner.isOpen()) {
            return;
        }
        if (random.nextInt(20) == 0) {
            delete(owner, key);
            return;
        }
        owner.read(key, copy -> {
            var history = WriteHistory.of(copy);
            long id = world.nextId();
            var after = new ArrayList<>(history.ids());
            after.add(id);
            var entry = random.nextInt(8) == 0
                    ? new Entry(Entry.Kind.SNAPSHOT, WriteHistory.bytes(after))
                    : new Entry(Entry.Kind.CHANGE, WriteHistory.bytes(List.of(id)));
            var mine = loop;
            owner.append(key, owner.head(key).sequence() + 1, entry, new Receipt() {
                @Override
                public void safe() {
                    if (mine == loop) {
                        world.checker.acknowledged(key, new WriteHistory(after));
                    }
                }

                @Override
                public void failed(JournalException cause) {
                    world.checker.refused();
                }
            });
        });
    }

    private void delete(QuorumPrimary owner, String key) {
        owner.read(key, copy -> {
            if (copy.entries().isEmpty()) {
                return;
            }
            var history = WriteHistory.of(copy);
            var mine = loop;
            world.checker.deletes(key, history);
            var entry = new Entry(Entry.Kind.DELETION, new byte[0]);
            owner.append(key, copy.sequence() + 1, entry, new Receipt() {
                @Override
                public void safe() {
                    if (mine == loop) {
                        world.checker.deleted(key, history);
                    }
                }

                @Override
                public void failed(JournalException cause) {
                    world.checker.refused();
                }
            });
        });
    }

    /** Returns whether the store has any tombstones. */
    boolean hasTombstones() {
        return !store.deleted(world.shard).isEmpty();
    }

    // ---- network

    void received(SimulatedReplica from, ReplicationMessage message) {
        var copy = throughTheWire(message);
        loop.execute(() -> {
            if (copy instanceof Request order) {
                backup.received(order, answer -> world.send(this, from.number, answer));
            } else if (primary != null) {
                primary.received(from.id(), (Response) copy);
            }
        });
    }

    private static ReplicationMessage throughTheWire(ReplicationMessage message) {
        var bytes = Unpooled.buffer();
        ReplicationCodec.write(bytes, message);
        var read = ReplicationCodec.read(bytes);
        if (bytes.isReadable()) {
            throw new AssertionError(message + " leaves bytes behind");
        }
        return read;
    }

    void reachable(SimulatedReplica other) {
        loop.execute(() -> {
            if (primary != null) {
                primary.reachable(other.id());
            }
        });
    }

    @Override
    public long nanoTime() {
        return world.agenda.now();
    }
}
