package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.shard.Baseline;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.simulated.VirtualScheduler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A seeded simulation of nodes that replicate one shard. It injects partitions, crashes, pauses and failed writes, and
 * its authority reassigns the shard at any time without consulting the owner.
 */
final class ReplicationSimulation {
    private static final long MAX_DELAY_NANOS = 5_000_000;

    final VirtualScheduler agenda = new VirtualScheduler();
    final HistoryChecker checker = new HistoryChecker();
    final Shard shard;
    final List<String> keys;
    private final SplittableRandom random;
    private final List<SimulatedReplica> machines = new ArrayList<>();
    /** The partitioned directions. */
    private final Set<Integer> cuts = new HashSet<>();
    /** The arrival time of the last message in each direction. */
    private final long[] lastArrival;

    private final int[] sessions;
    private long ids;
    private Grant grant = new Grant(0, 0, List.of(), List.of(), Baseline.NONE);
    private List<Long> opened = List.of();
    private Baseline baseline = Baseline.NONE;

    /** The shard's assignment. */
    record Grant(long epoch, int owner, List<Long> replicas, List<Long> former, Baseline baseline) {}

    ReplicationSimulation(long seed, int nodes, Consistency consistency) {
        keys = keysOfOneShard(consistency);
        shard = ShardedName.parse(keys.getFirst()).shard();
        random = new SplittableRandom(seed);
        lastArrival = new long[nodes * nodes];
        sessions = new int[nodes * nodes];
        for (int i = 0; i < nodes; i++) {
            machines.add(new SimulatedReplica(this, i, random.split()));
        }
        machines.forEach(SimulatedReplica::start);
    }

    private static List<String> keysOfOneShard(Consistency consistency) {
        var first = new ShardedName(consistency, 3, "first");
        return Stream.concat(
                        Stream.of(first),
                        IntStream.range(0, 10_000)
                                .mapToObj(each -> new ShardedName(consistency, 3, "other-" + each))
                                .filter(each -> each.shard().equals(first.shard())))
                .limit(3)
                .map(ShardedName::key)
                .toList();
    }

    long nextId() {
        return ++ids;
    }

    // ---- the network

    private int direction(int from, int to) {
        return from * machines.size() + to;
    }

    void send(SimulatedReplica from, int to, ReplicationMessage message) {
        int direction = direction(from.number, to);
        if (cuts.contains(direction) || !from.up) {
            return;
        }
        int session = sessions[direction];
        long at = Math.max(lastArrival[direction], agenda.now() + random.nextLong(MAX_DELAY_NANOS));
        lastArrival[direction] = at;
        var receiver = machines.get(to);
        agenda.after(at - agenda.now(), () -> {
            if (!cuts.contains(direction) && receiver.up && sessions[direction] == session) {
                receiver.received(from, message);
            }
        });
    }

    /** Drops all messages in flight between two nodes, and then reports each as reachable to the other. */
    private void reconnect(SimulatedReplica one, SimulatedReplica other) {
        sessions[direction(one.number, other.number)]++;
        sessions[direction(other.number, one.number)]++;
        one.reachable(other);
        other.reachable(one);
    }

    // ---- the authority

    /** Assigns the shard to a random live node, regardless of its current owner. */
    void reassignRandomly() {
        var up = new ArrayList<>(machines.stream().filter(each -> each.up).toList());
        if (up.isEmpty()) {
            return;
        }
        var owner = up.get(random.nextInt(up.size()));
        var replicas = new ArrayList<Long>();
        if (opened.contains(owner.id()) && random.nextInt(3) > 0) {
            replicas.addAll(opened);
        } else {
            var others =
                    new ArrayList<>(machines.stream().map(SimulatedReplica::id).toList());
            others.remove(owner.id());
            Collections.shuffle(others, new Random(random.nextLong()));
            replicas.add(owner.id());
            replicas.addAll(others.subList(0, Math.min(shard.replicas() - 1, others.size())));
        }
        grant = new Grant(grant.epoch() + 1, owner.number, List.copyOf(replicas), opened, baseline);
        var granted = grant;
        agenda.after(random.nextLong(MAX_DELAY_NANOS), () -> {
            if (owner.up) {
                owner.own(granted);
            }
        });
    }

    void askToOpen(Baseline upToDate, Runnable agreed) {
        agenda.after(random.nextLong(MAX_DELAY_NANOS), () -> {
            if (grant.epoch() == upToDate.epoch()) {
                opened = grant.replicas();
                baseline = upToDate;
                agenda.after(random.nextLong(MAX_DELAY_NANOS), agreed);
            }
        });
    }

    // ---- workload and faults

    /** Runs clients for the given time, optionally injecting faults. */
    void run(long nanos, boolean withFaults) {
        long end = agenda.now() + nanos;
        while (agenda.now() < end) {
            agenda.runUntil(agenda.now() + random.nextLong(2_000_000));
            var key = keys.get(random.nextInt(keys.size()));
            machines.get(random.nextInt(machines.size())).change(key);
            if (withFaults && random.nextInt(100) == 0) {
                injectFault();
            }
        }
    }

    private void injectFault() {
        var one = machines.get(random.nextInt(machines.size()));
        var other = machines.get(random.nextInt(machines.size()));
        switch (random.nextInt(9)) {
            case 0, 1 -> reassignRandomly();
            case 2 -> {
                if (one.up) {
                    one.crash();
                }
            }
            case 3, 4 -> {
                if (!one.up) {
                    restart(one);
                }
            }
            case 5 -> cuts.add(direction(one.number, other.number));
            case 6 -> heal();
            case 7 -> one.pause(random.nextBoolean());
            default -> one.journal.refuse(random.nextInt(4) == 0 ? 0.02 : 0);
        }
    }

    private void restart(SimulatedReplica machine) {
        machine.start();
        machines.stream().filter(each -> each != machine).forEach(each -> reconnect(machine, each));
    }

    private void heal() {
        if (!cuts.isEmpty()) {
            cuts.clear();
            for (var one : machines) {
                for (var other : machines) {
                    if (one.number < other.number) {
                        reconnect(one, other);
                    }
                }
            }
        }
    }

    /** Repairs all faults. */
    void repairAll() {
        heal();
        for (var each : machines) {
            each.journal.refuse(0);
            each.pause(false);
            if (!each.up) {
                restart(each);
            }
        }
    }

    /** Returns whether the newest primary accepts writes. */
    boolean isOpen() {
        var owner = machines.get(grant.owner()).primary;
        return owner != null && owner.epoch() == grant.epoch() && owner.isOpen();
    }

    /** Returns the replicas that still have tombstones after a quiet period. */
    List<Long> replicasWithTombstones() {
        agenda.runUntil(agenda.now() + 1_000_000_000);
        return grant.replicas().stream()
                .filter(each -> machines.get((int) (each - 1)).hasTombstones())
                .toList();
    }

    @Override
    public String toString() {
        return grant + ", "
                + machines.stream()
                        .map(each -> each.primary + " " + each.closeReason)
                        .toList();
    }
}
