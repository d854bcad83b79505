package dev.casty.cluster.directory;

import dev.casty.cluster.HashRing;
import dev.casty.cluster.directory.DirectoryDigest.Handoff;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.view.MembershipView;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Transfers directory entries to their new home nodes when members join or fail.
 *
 * <p>Every node that holds an entry sends it to the new homes, and drops it if it is no longer responsible. Names are
 * processed in slices, so that millions of them don't stall the event loop, to which this class is confined.
 */
public final class DirectoryHandoff {
    private static final int SLICE = 500;

    private final Directory directory;
    private final HomeNodes homes;
    private final HandoffTracker handoffs;
    private final RegistrationPublisher publisher;
    private final MembershipView view;
    private final Loop loop;
    private final BiConsumer<Peer, Handoff> onHandoffComplete;
    /** The ring as of the last completed pass. */
    private HashRing previousRing = new HashRing();
    /** The members to which this node owes a handoff. */
    private final Map<Peer, Handoff> owed = new HashMap<>();

    private boolean running;
    private boolean changed;

    DirectoryHandoff(
            Directory directory,
            HomeNodes homes,
            HandoffTracker handoffs,
            RegistrationPublisher publisher,
            MembershipView view,
            Loop loop,
            BiConsumer<Peer, Handoff> onHandoffComplete) {
        this.directory = directory;
        this.homes = homes;
        this.handoffs = handoffs;
        this.publisher = publisher;
        this.view = view;
        this.loop = loop;
        this.onHandoffComplete = onHandoffComplete;
    }

    /** Called when a peer joins or recovers. */
    public void appeared(Peer peer) {
        owed.put(peer, Handoff.UNSOLICITED);
        schedulePass();
    }

    /** Called when a peer's handoff shows that it had declared this node dead. */
    void replyTo(Peer peer) {
        owed.putIfAbsent(peer, Handoff.REPLY);
        schedulePass();
    }

    /** Called when a peer is declared dead. */
    public void failed(Peer peer) {
        owed.remove(peer);
        handoffs.failed(peer);
        schedulePass();
    }

    private void schedulePass() {
        changed = true;
        if (!running) {
            running = true;
            loop.execute(this::startPass);
        }
    }

    private void startPass() {
        changed = false;
        // A restarted node waits until its old process is declared dead, because that is still the home of its names.
        var newMembers = new HashMap<>(owed);
        newMembers.keySet().removeIf(each -> !each.equals(view.liveAt(each.address())));
        owed.keySet().removeAll(newMembers.keySet());
        processSlice(directory.names().iterator(), newMembers, view.ring());
    }

    private void processSlice(Iterator<String> names, Map<Peer, Handoff> newMembers, HashRing ring) {
        for (int i = 0; i < SLICE && names.hasNext(); i++) {
            directory.find(names.next()).ifPresent(each -> move(each, newMembers.keySet()));
        }
        if (names.hasNext()) {
            loop.execute(() -> processSlice(names, newMembers, ring));
        } else {
            finishPass(newMembers, ring);
        }
    }

    private void move(Registration registration, Set<Peer> newMembers) {
        if (registration.encoded().bound()) {
            return;
        }
        var name = registration.name();
        var former = previousRing.preferenceList(name, HomeNodes.COUNT);
        for (var home : homes.of(name)) {
            if (newMembers.contains(home) || !former.contains(MembershipView.idOf(home))) {
                publisher.sendTo(home, registration);
            }
        }
        if (newMembers.contains(registration.host())) {
            // The host knows whether the actor still exists.
            publisher.sendTo(registration.host(), registration);
        }
        if (!homes.isHeldHere(registration)) {
            directory.remove(name);
        }
    }

    private void finishPass(Map<Peer, Handoff> newMembers, HashRing ring) {
        previousRing = ring;
        running = false;
        newMembers.forEach((peer, handoff) -> {
            if (view.isLive(peer)) {
                onHandoffComplete.accept(peer, handoff);
            }
        });
        if (changed) {
            schedulePass();
        }
    }
}
