package dev.casty.cluster.directory;

import dev.casty.ActorSpec;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.routing.BoundDeletions;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.view.MembershipView;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.durable.inspection.ReservedFields;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies local and remote registrations to the {@link Directory} and carries out their consequences.
 *
 * <p>It notifies the nodes that need the entry, persists the entries of bound actors, stops a local actor that has been
 * superseded, and redirects local senders to the new host. Confined to the event loop.
 */
public final class Registrar implements BoundDeletions {
    /** How long an actor is not recreated after a peer reports it on a node that seems dead from here. */
    private static final long DOUBT_NANOS = 3_000_000_000L;

    /** How long lookups wait for a deleted actor's entry to be removed, in case its host fails first. */
    private static final long DELETION_NANOS = 3_000_000_000L;

    private final Peer self;
    private final Loop loop;
    private final Directory directory;
    private final MembershipView view;
    private final HomeNodes homes;
    private final DirectoryGossip gossip;
    private final RegistrationPublisher publisher;
    private final RegisteredCells cells;
    private final NamedTargets targets;
    /** The names reported on seemingly dead nodes, and when. */
    private final Map<String, Long> doubtful = new HashMap<>();
    /** The bound actors whose deletion has been announced. */
    private final Map<String, Deletion> deletions = new HashMap<>();
    /** Null without a journal. */
    private @Nullable BoundRegistrations bindings;

    private @Nullable OpenJournal journal;

    /** The last version of a deleted actor's entry, and when its deletion was announced. */
    private record Deletion(long version, long since) {}

    Registrar(
            TargetContext context,
            Directory directory,
            MembershipView view,
            HomeNodes homes,
            DirectoryGossip gossip,
            RegistrationPublisher publisher,
            RegisteredCells cells,
            NamedTargets targets) {
        self = context.self();
        loop = context.loop();
        this.directory = directory;
        this.view = view;
        this.homes = homes;
        this.gossip = gossip;
        this.publisher = publisher;
        this.cells = cells;
        this.targets = targets;
    }

    /** Recovers the registrations in a journal. Blocks, and must be called once, before any other method. */
    public void recover(OpenJournal journal) {
        var known = new BoundRegistrations(
                journal, loop, self, name -> directory.find(name).isPresent());
        known.all().forEach(each -> directory.merge(each, loop.nanoTime()));
        bindings = known;
        this.journal = journal;
    }

    /** Handles a registration sent by another node. */
    public void onRegistration(PeerLink from, ByteBuf item) {
        var received = Registration.read(item);
        if (isExpiredHere(received)) {
            announceGone(from.peer(), received);
            return;
        }
        var known = directory.find(received.name()).orElse(null);
        if (!apply(received) && known == null && isHostsTombstone(from.peer(), received)) {
            directory.put(received, loop.nanoTime());
        }
        if (known != null && !received.encoded().bound()) {
            reconcile(from.peer(), received, known);
        } else if (received.encoded().bound() && item.isReadable()) {
            spawned(received.name(), EncodedSpec.read(item), null);
        }
    }

    /** Handles a spawn of a durable local actor, replacing it if it was deleted or reactivated with another spec. */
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
        var _ = journal.readAsync(ActorPaths.pathOf(name))
                .whenComplete((stored, failure) -> loop.execute(() -> {
                    if (stored != null
                            && ReservedFields.isTombstone(stored.entries())
                            && !cells.isActive(name)
                            && directory.find(name).equals(Optional.of(holder))) {
                        replace(holder, wanted, given);
                    }
                    then.run();
                }));
    }

    private void replace(Registration registration, EncodedSpec wanted, @Nullable ActorSpec<?> given) {
        var encoded = registration.encoded().replacedBy(wanted);
        if (!encoded.equals(registration.encoded()) || isBeingDeleted(registration)) {
            registration = registration.with(encoded).next(self, Registration.State.ACTIVE);
            register(registration);
        }
        try {
            cells.spawn(registration, given);
        } catch (UnknownTypeException _) {
            // The first message retries, and its sender gets the failure.
        }
    }

    /** Tells nodes with a stale entry that the actor is gone. A newer instance has a higher version and survives. */
    private void announceGone(Peer from, Registration received) {
        var tombstone = received.next(self, Registration.State.GONE);
        publisher.sendTo(from, tombstone);
        if (tombstone.encoded().bound()) {
            gossip.spread(tombstone);
        }
        if (!tombstone.encoded().bound()) {
            publisher.notifyHomes(tombstone);
        }
    }

    /** Resolves conflicting registrations by notifying the losing side, which stops its actor. */
    private void reconcile(Peer from, Registration received, Registration known) {
        if (known.overrides(received)) {
            publisher.sendTo(from, known);
        } else if (known.state() == Registration.State.ACTIVE && !known.host().equals(received.host())) {
            publisher.sendTo(known.host(), received);
        } else if (isHere(received)) {
            publisher.subscribe(received, from);
        }
    }

    private boolean isHere(Registration registration) {
        return registration.state() == Registration.State.ACTIVE
                && registration.host().equals(self);
    }

    /** Returns whether the entry names this process as host of an actor whose tombstone has already expired here. */
    private boolean isExpiredHere(Registration registration) {
        return isHere(registration)
                && directory.find(registration.name()).isEmpty()
                && (!registration.encoded().bound() || directory.hasForgotten(registration.version()));
    }

    /**
     * A host repeats an expired tombstone when a node returns with the stale entry. That entry may still be on its way to
     * this home, and no comparison of directories would remove it, because the actor is not bound.
     */
    private boolean isHostsTombstone(Peer from, Registration received) {
        return received.isGone()
                && from.equals(received.host())
                && !received.encoded().bound()
                && homes.isHeldHere(received);
    }

    /**
     * Registers a new actor, and starts it if this node is its host.
     *
     * @throws UnknownTypeException if it can't be created here
     */
    void create(Registration registration, @Nullable ActorSpec<?> given) {
        register(registration);
        try {
            if (registration.host().equals(self)) {
                cells.spawn(registration, given);
            }
        } catch (UnknownTypeException e) {
            // Withdraw the registration, so that no other caller is directed here.
            register(registration.next(self, Registration.State.GONE));
            throw e;
        }
    }

    /** Applies and publishes a registration created by this node. */
    void register(Registration registration) {
        boolean isAwaited = registration.host().equals(self) && deletions.remove(registration.name()) != null;
        if (!apply(registration)) {
            return;
        }
        if (!registration.encoded().bound()) {
            publisher.notifyHomes(registration);
        } else if (isAwaited) {
            view.others().forEach(each -> publisher.sendTo(each, registration)); // gossip may miss a node
        }
    }

    @Override
    public long beginDeletion(String name) {
        long version = directory
                .find(name)
                .filter(each -> isHere(each) && each.encoded().bound() && !cells.isActive(name))
                .map(Registration::version)
                .orElse(0L);
        if (version != 0) {
            onDeletion(name, version);
        }
        return version;
    }

    @Override
    public void onDeletion(String name, long version) {
        deletions.put(name, new Deletion(version, loop.nanoTime()));
    }

    /** Returns whether an entry is outdated, because its actor has deleted its state. */
    boolean isBeingDeleted(Registration registration) {
        var deletion = deletions.get(registration.name());
        return deletion != null
                && registration.version() <= deletion.version()
                && loop.nanoTime() - deletion.since() <= DELETION_NANOS;
    }

    /** Applies a local or remote registration. Returns false if it is outdated. */
    boolean apply(Registration registration) {
        if (!(homes.isHeldHere(registration)
                ? directory.merge(registration, loop.nanoTime())
                : directory.observe(registration))) {
            return false;
        }
        if (registration.encoded().bound()) {
            gossip.spread(registration);
        }
        if (bindings != null) {
            bindings.persist(registration);
        }
        noteDoubt(registration);
        cells.replaced(registration);
        if (!isHere(registration)) {
            publisher.notifySubscribers(registration);
        }
        var target = targets.existingTarget(registration.name());
        if (target != null) {
            target.moved(registration.state() == Registration.State.ACTIVE ? registration.host() : null);
        }
        return true;
    }

    /** While a partition heals, a registration can arrive before the news that its host is alive. */
    private void noteDoubt(Registration registration) {
        if (view.isLive(registration.host())) {
            doubtful.remove(registration.name());
        } else {
            doubtful.put(registration.name(), loop.nanoTime());
        }
    }

    /** Returns whether the actor may be alive on a node that seems dead from here. */
    boolean isDoubtful(String name) {
        Long since = doubtful.get(name);
        if (since != null && loop.nanoTime() - since > DOUBT_NANOS) {
            doubtful.remove(name);
        }
        return doubtful.containsKey(name);
    }

    /** Handles a stopped local actor. One that left a tombstone stays registered, so that deliveries reach it. */
    public void stopped(HostedActor cell, boolean leavesState) {
        var registration = cells.stopped(cell);
        // An idle keyed actor that isn't durable leaves nothing to reactivate.
        if (registration != null
                && !(cell.hasPassivated() && registration.encoded().bound())
                && !cell.leavesTombstone()) {
            register(registration.next(
                    self,
                    registration.encoded().bound() && leavesState
                            ? Registration.State.STOPPED
                            : Registration.State.GONE));
        }
    }

    /** Returns the number of directory entries. */
    public int size() {
        return directory.size();
    }

    /**
     * Expires tombstones and doubts. Called periodically.
     *
     * @param spreadNanos the longest time an update takes to reach all members
     * @param returnNanos how long a failed member may still return with stale entries
     */
    public void expire(long spreadNanos, long returnNanos) {
        long now = loop.nanoTime();
        directory.expireTombstones(view.mayAnyReturn() ? returnNanos : Math.min(returnNanos, spreadNanos), now);
        doubtful.values().removeIf(since -> now - since > DOUBT_NANOS);
        deletions.values().removeIf(each -> now - each.since() > DELETION_NANOS);
    }
}
