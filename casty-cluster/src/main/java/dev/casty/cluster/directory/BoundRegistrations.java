package dev.casty.cluster.directory;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.placement.StableHash;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Persists in this node's journal which durable actors are bound to which node. After a full cluster restart, this
 * keeps an actor from starting empty elsewhere while the node with its state is still down.
 *
 * <p>Names are hashed into buckets, each with its own journal key. Changes are appended, and a bucket is rewritten as a
 * snapshot once its changes outgrow it. Confined to the event loop.
 */
final class BoundRegistrations {
    /** The prefix of the buckets' journal keys. */
    static final String PREFIX = "bound:/";
    /** Enough that a bucket still fits in one entry with ten million names. */
    static final int SHARES = 256;

    private static final int MIN_BYTES_BETWEEN_SNAPSHOTS = 16 * 1024;
    /** The delay before retrying a failed write. */
    private static final long RETRY_NANOS = 1_000_000_000;

    private final OpenJournal journal;
    private final Loop loop;
    private final Peer self;
    private final Predicate<String> isKnown;
    private final List<Share> shares =
            IntStream.range(0, SHARES).mapToObj(Share::new).toList();

    private static final class Share {
        private final String key;
        private final Map<String, Registration> registrations = new HashMap<>();
        /** The registrations that have not been written yet. */
        private final Map<String, Registration> changed = new HashMap<>();

        private long records;
        private long snapshotBytes;
        private long bytesSinceSnapshot;
        private boolean isWriting;

        Share(int number) {
            key = PREFIX + number;
        }
    }

    private BoundRegistrations(OpenJournal journal, Loop loop, Peer self, Predicate<String> isKnown) {
        this.journal = journal;
        this.loop = loop;
        this.self = self;
        this.isKnown = isKnown;
    }

    /**
     * Recovers the registrations from a journal. Blocks while reading.
     *
     * @param loop the event loop for all later work
     * @param isKnown whether the directory still knows a name, in which case its tombstone is kept
     */
    static BoundRegistrations open(OpenJournal journal, Loop loop, Peer self, Predicate<String> isKnown) {
        var bindings = new BoundRegistrations(journal, loop, self, isKnown);
        var keys = journal.keys();
        var moved = new ArrayList<Registration>();
        for (var share : bindings.shares) {
            if (keys.contains(share.key)) {
                bindings.recover(share, moved);
            }
        }
        // The states are in this journal, even if the node had another address when it wrote them.
        moved.forEach(each -> bindings.remember(each.next(self, each.state())));
        return bindings;
    }

    private void recover(Share share, List<Registration> moved) {
        var stored = journal.read(share.key);
        share.records = stored.sequence();
        var here = new HashMap<String, Boolean>();
        for (var entry : stored.entries()) {
            if (entry.kind() == Entry.Kind.SNAPSHOT) {
                share.snapshotBytes = entry.payload().length;
            } else {
                share.bytesSinceSnapshot += entry.payload().length;
            }
            var in = Unpooled.wrappedBuffer(entry.payload());
            while (in.isReadable()) {
                boolean isHere = Primitives.readByte(in) != 0;
                var registration = Registration.read(in);
                share.registrations.put(registration.name(), registration);
                here.put(registration.name(), isHere);
            }
        }
        share.registrations.values().stream()
                .filter(each -> here.getOrDefault(each.name(), false) && !each.isGone() && !isHere(each))
                .forEach(moved::add);
    }

    static int shareOf(String name) {
        return Math.floorMod(StableHash.of(name), SHARES);
    }

    private boolean isHere(Registration registration) {
        return registration.host().address().equals(self.address());
    }

    List<Registration> all() {
        return shares.stream()
                .map(each -> each.registrations.values())
                .flatMap(Collection::stream)
                .toList();
    }

    /** Persists a new registration, if its actor is bound. */
    void remember(Registration registration) {
        var name = registration.name();
        var share = shares.get(shareOf(name));
        if (!registration.encoded().bound() || registration.isGone() && !share.registrations.containsKey(name)) {
            return;
        }
        share.registrations.put(name, registration);
        share.changed.put(name, registration);
        if (!share.isWriting) {
            write(share);
        }
    }

    /** Keeps one write per bucket in flight, which batches changes and keeps the journal from blocking the loop. */
    private void write(Share share) {
        share.isWriting = true;
        var out = Unpooled.buffer();
        boolean whole = share.bytesSinceSnapshot > Math.max(MIN_BYTES_BETWEEN_SNAPSHOTS, share.snapshotBytes);
        if (whole) {
            share.registrations.values().removeIf(each -> each.isGone() && !isKnown.test(each.name()));
            share.registrations.values().forEach(each -> write(out, each));
            share.snapshotBytes = out.readableBytes();
            share.bytesSinceSnapshot = 0;
        } else {
            share.changed.values().forEach(each -> write(out, each));
            share.bytesSinceSnapshot += out.readableBytes();
        }
        share.changed.clear();
        var kind = whole ? Entry.Kind.SNAPSHOT : Entry.Kind.CHANGE;
        journal.append(share.key, ++share.records, kind, ByteBufUtil.getBytes(out), new Receipt() {
            @Override
            public void safe() {
                loop.dispatch(() -> written(share));
            }

            @Override
            public void failed(JournalException cause) {
                loop.schedule(RETRY_NANOS, () -> tryAgain(share));
            }
        });
    }

    private void write(ByteBuf out, Registration registration) {
        registration.write(out.writeBoolean(isHere(registration)));
    }

    private void written(Share share) {
        share.isWriting = false;
        if (!share.changed.isEmpty()) {
            write(share);
        }
    }

    /** Rereads the sequence number, which is uncertain after a failed write. If that fails, writing stops. */
    private void tryAgain(Share share) {
        var unused = journal.readAsync(share.key).whenComplete((stored, failure) -> {
            if (stored != null) {
                loop.dispatch(() -> {
                    share.records = stored.sequence();
                    share.changed.putAll(share.registrations);
                    write(share);
                });
            }
        });
    }
}
