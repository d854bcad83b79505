package dev.casty.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.NodeAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;

/** One process of a {@link SimulatedCluster}, which drives a {@link Swim} instance. */
final class SimulatedNode implements SwimEffects {
    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final Peer peer;
    private final MembershipHistory history;
    /** Machines have unrelated clocks. */
    private final long clockOffset;

    private final Deque<Runnable> mail = new ArrayDeque<>();
    private final Swim swim;
    private long wakeUps;
    private long ticks;
    private boolean paused;
    private boolean mailIsKept;
    private boolean dead;
    private boolean left;
    private boolean calling;

    SimulatedNode(SimulatedCluster cluster, Peer peer, SwimSettings settings, SplittableRandom random) {
        this.cluster = cluster;
        this.peer = peer;
        this.random = random;
        history = new MembershipHistory(settings.forgetNanos());
        clockOffset = random.nextLong(-1_000_000_000_000L, 1_000_000_000_000L);
        swim = new Swim(peer, settings, random.split(), this, clock());
        wakeLater();
    }

    Peer peer() {
        return peer;
    }

    Swim swim() {
        return swim;
    }

    MembershipHistory history() {
        return history;
    }

    /** Returns whether it has neither been killed nor left. It may be paused. */
    boolean isMember() {
        return !dead && !left;
    }

    boolean isPaused() {
        return paused;
    }

    private long clock() {
        return cluster.agenda().now() + clockOffset;
    }

    // ---- inputs

    void join(List<NodeAddress> seeds) {
        call(() -> swim.join(seeds));
    }

    void leave() {
        left = true;
        call(() -> swim.leave(clock()));
    }

    void kill() {
        dead = true;
        paused = false;
        mail.clear();
    }

    /** Simulates SIGSTOP. Incoming messages are either queued or lost. */
    void pause(boolean keepMail) {
        paused = true;
        mailIsKept = keepMail;
    }

    /** Simulates SIGCONT. Queued messages and due timers run in random order. */
    void resume() {
        if (!paused) {
            return;
        }
        paused = false;
        if (random.nextBoolean()) {
            tick();
        }
        while (!mail.isEmpty()) {
            mail.remove().run();
        }
        wakeLater();
    }

    void receive(SwimMessage message) {
        run(() -> call(() -> swim.receive(message, clock())));
    }

    void refused(NodeAddress address) {
        run(() -> call(() -> swim.refused(address, clock())));
    }

    private void run(Runnable task) {
        if (paused) {
            if (mailIsKept) {
                mail.add(task);
            }
        } else if (!dead) {
            task.run();
        }
    }

    // ---- time

    /** Returns how often its timer has fired. */
    long ticks() {
        return ticks;
    }

    private void tick() {
        ticks++;
        call(() -> swim.tick(clock()));
    }

    private void wakeLater() {
        long number = ++wakeUps;
        long late = random.nextLong(FaultyNetwork.MILLI);
        cluster.agenda().after(Math.max(0, swim.nextDeadline() - clock()) + late, () -> {
            if (!dead && !paused && number == wakeUps) {
                tick();
            }
        });
    }

    private void call(Runnable entry) {
        assertThat(calling).as("called while it calls").isFalse();
        calling = true;
        entry.run();
        calling = false;
        wakeLater();
    }

    // ---- outputs

    @Override
    public void send(NodeAddress to, SwimMessage message) {
        assertThat(calling).isTrue();
        cluster.carry(this, to, message);
    }

    @Override
    public void suspected(Peer peer) {
        // The history records only final verdicts.
    }

    @Override
    public void changed(MembershipChange change) {
        history.add(cluster.agenda().now(), change);
        cluster.told(this, change);
    }

    /** Checks that its member list matches its event history. */
    void check() {
        var members = new HashSet<>(swim.members());
        members.remove(peer);
        assertThat(members).as("members of " + peer).isEqualTo(history.members());
    }
}
