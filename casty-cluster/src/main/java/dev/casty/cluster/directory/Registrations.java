package dev.casty.cluster.directory;

import dev.casty.ActorSpec;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.routing.ActorPaths;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.view.MembershipView;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.host.HostedActor;
import dev.casty.runtime.insight.Parts;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where clustered actors are said to be, by other nodes and by this one, and what follows from that here: who is to know of it is told, and it is written down
 * if the actor is bound to its node; an actor that runs here while another one of its name counts is stopped; and what is sent from here goes to the new
 * place. What is known is in the {@link Directory}.
 *
 * <p>On the loop.
 */
public final class Registrations {
    /** So long an actor is not made anew that others say to be on a node which is gone, as this one sees it: they may know better. */
    private static final long DOUBT_NANOS = 3_000_000_000L;

    private final Peer self;
    private final Loop loop;
    private final Directory directory;
    private final MembershipView view;
    private final Homes homes;
    private final DirectoryGossip gossip;
    private final Announcements announcements;
    private final RegisteredCells cells;
    private final NamedTargets targets;
    /** Names that were said to be on nodes that are gone, and when. */
    private final Map<String, Long> doubtful = new HashMap<>();
    /** Null without a journal. */
    private @Nullable BoundRegistrations bindings;

    private @Nullable OpenJournal journal;

    /** Of one node. */
    Registrations(
            Peer self,
            Loop loop,
            Directory directory,
            MembershipView view,
            Homes homes,
            DirectoryGossip gossip,
            Announcements announcements,
            RegisteredCells cells,
            NamedTargets targets) {
        this.self = self;
        this.loop = loop;
        this.directory = directory;
        this.view = view;
        this.homes = homes;
        this.gossip = gossip;
        this.announcements = announcements;
        this.cells = cells;
        this.targets = targets;
    }

    /** Begins with what a journal remembers. Blocks; once, before all else. */
    public void recall(OpenJournal journal) {
        var known = BoundRegistrations.open(
                journal, loop, self, name -> directory.find(name).isPresent());
        known.all().forEach(each -> directory.merge(each, loop.nanoTime()));
        bindings = known;
        this.journal = journal;
    }

    /** Another node says where an actor is. */
    public void hear(PeerLink from, ByteBuf item) {
        var heard = Registration.read(item);
        if (isOver(heard)) {
            sayOver(from.peer(), heard);
            return;
        }
        var known = directory.find(heard.name()).orElse(null);
        hear(heard);
        if (known != null && !heard.encoded().bound()) {
            reconcile(from.peer(), heard, known);
        } else if (heard.encoded().bound() && item.isReadable()) {
            spawned(heard.name(), EncodedSpec.read(item), null);
        }
    }

    /** A spawn has found a durable actor of this node. It replaces one that is deleted, or was reactivated with another spec. */
    void spawned(String name, EncodedSpec wanted, @Nullable ActorSpec<?> given) {
        var registration = directory.find(name).filter(this::isHere).orElse(null);
        if (registration == null || cells.serves(registration, wanted)) {
            return;
        }
        replace(registration, wanted, given);
    }

    /** Gives a name to an actor of another class, if this node's journal has only a tombstone for it. */
    void replaceIfDeleted(Registration holder, EncodedSpec wanted, @Nullable ActorSpec<?> given, Runnable then) {
        var name = holder.name();
        if (journal == null) {
            then.run();
            return;
        }
        var unused = journal.readAsync(ActorPaths.pathOf(name))
                .whenComplete((stored, failure) -> loop.execute(() -> {
                    if (stored != null
                            && Parts.isTombstone(stored.entries())
                            && !cells.isActive(name)
                            && directory.find(name).equals(Optional.of(holder))) {
                        replace(holder, wanted, given);
                    }
                    then.run();
                }));
    }

    private void replace(Registration registration, EncodedSpec wanted, @Nullable ActorSpec<?> given) {
        var encoded = registration.encoded().replacedBy(wanted);
        if (!encoded.equals(registration.encoded())) {
            registration = registration.with(encoded).next(self, Registration.State.ACTIVE);
            decide(registration);
        }
        try {
            cells.spawn(registration, given);
        } catch (UnknownTypeException e) {
            // The first message tries again, and its sender is told why.
        }
    }

    /** Who still takes an actor to be here is told. One that has begun elsewhere since has a greater version than this, and stays. */
    private void sayOver(Peer from, Registration heard) {
        var over = heard.next(self, Registration.State.GONE);
        announcements.tell(from, over);
        if (homes.isForAll(over)) {
            gossip.pass(over);
        }
        if (!over.encoded().bound()) {
            announcements.tellHomes(over);
        }
    }

    /** Where two nodes don't know of each other's actors, one of them is told, and stops its own. */
    private void reconcile(Peer from, Registration heard, Registration known) {
        if (known.overrides(heard)) {
            announcements.tell(from, known);
        } else if (known.state() == Registration.State.ACTIVE && !known.host().equals(heard.host())) {
            announcements.tell(known.host(), heard);
        } else if (isHere(heard)) {
            announcements.asked(heard, from);
        }
    }

    private boolean isHere(Registration registration) {
        return registration.state() == Registration.State.ACTIVE
                && registration.host().equals(self);
    }

    /** Whether it is said to run in this process, which has let it run, and has forgotten since that it has stopped. */
    private boolean isOver(Registration registration) {
        return isHere(registration)
                && directory.find(registration.name()).isEmpty()
                && (!registration.encoded().bound() || directory.hasForgotten(registration.version()));
    }

    /** This node has decided where an actor is. */
    void decide(Registration registration) {
        if (hear(registration) && !registration.encoded().bound()) {
            announcements.tellHomes(registration);
        }
    }

    /** This node has decided where an actor is, or has been told. Whether that counts. */
    boolean hear(Registration registration) {
        if (!(homes.isForThisNode(registration)
                ? directory.merge(registration, loop.nanoTime())
                : directory.pass(registration))) {
            return false;
        }
        if (homes.isForAll(registration)) {
            gossip.pass(registration);
        }
        if (bindings != null) {
            bindings.remember(registration);
        }
        noteDoubt(registration);
        cells.replaced(registration);
        if (!isHere(registration)) {
            announcements.tellAskers(registration);
        }
        var target = targets.existingTarget(registration.name());
        if (target != null) {
            target.moved(registration.state() == Registration.State.ACTIVE ? registration.host() : null);
        }
        return true;
    }

    /** While a partition heals, one side may hear where an actor is before it hears that this node is there again. */
    private void noteDoubt(Registration registration) {
        if (view.isLive(registration.host())) {
            doubtful.remove(registration.name());
        } else {
            doubtful.put(registration.name(), loop.nanoTime());
        }
    }

    /** Whether others may know better where an actor is. */
    boolean isDoubtful(String name) {
        Long since = doubtful.get(name);
        if (since != null && loop.nanoTime() - since > DOUBT_NANOS) {
            doubtful.remove(name);
        }
        return doubtful.containsKey(name);
    }

    /** An actor that ran here has stopped. One that has left a tombstone stays registered, so that deliveries reach that. */
    public void stopped(HostedActor cell, boolean leavesState) {
        var registration = cells.stopped(cell);
        if (registration != null && !cell.hasPassivated() && !cell.leavesTombstone()) {
            decide(registration.next(
                    self,
                    registration.encoded().bound() && leavesState
                            ? Registration.State.STOPPED
                            : Registration.State.GONE));
        }
    }

    /** Of how many actors something is known. */
    public int size() {
        return directory.size();
    }

    /**
     * Forgets what was only for a while. Now and then.
     *
     * @param spreadNanos how long it takes at most until all members have heard of something
     * @param returnNanos how long a member that has failed may come back, with what it knew then
     */
    public void forgetOld(long spreadNanos, long returnNanos) {
        long now = loop.nanoTime();
        directory.forget(view.mayAnyReturn() ? returnNanos : Math.min(returnNanos, spreadNanos), now);
        doubtful.values().removeIf(since -> now - since > DOUBT_NANOS);
    }
}
