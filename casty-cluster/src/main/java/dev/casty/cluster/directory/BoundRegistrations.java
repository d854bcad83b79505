package dev.casty.cluster.directory;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.StableHash;
import dev.casty.runtime.storage.journal.CallbackReceipt;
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
    static final int BUCKETS = 256;

    private static final int MIN_BYTES_BETWEEN_SNAPSHOTS = 16 * 1024;
    /** The delay before retrying a failed write. */
    private static final long RETRY_NANOS = 1_000_000_000;

    private final OpenJournal journal;
    private final Loop loop;
    private final Peer self;
    private final Predicate<String> isKnown;
    private final List<Bucket> buckets =
            IntStream.range(0, BUCKETS).mapToObj(Bucket::new).toList();

    private static final class Bucket {
        private final String key;
        private final Map<String, Registration> registrations = new HashMap<>();
        /** The registrations that have not been written yet. */
        private final Map<String, Registration> changed = new HashMap<>();

        private long records;
        private long snapshotBytes;
        private long bytesSinceSnapshot;
        private boolean isWriting;

        Bucket(int number) {
            key = PREFIX + number;
        }
    }

    /**
     * Recovers the registrations from a journal. Blocks while reading.
     *
     * @param loop the event loop for all later work
     * @param isKnown whether the directory still knows a name, in which case its tombstone is kept
     */
    BoundRegistrations(OpenJournal journal, Loop loop, Peer self, Predicate<String> isKnown) {
        this.journal = journal;
        this.loop = loop;
        this.self = self;
        this.isKnown = isKnown;
        var keys = journal.keys();
        var moved = new ArrayList<Registration>();
        for (var bucket : buckets) {
            if (keys.contains(bucket.key)) {
                recover(bucket, moved);
            }
        }
        // The states are in this journal, even if the node had another address when it wrote them.
        moved.forEach(each -> persist(each.next(self, each.state())));
    }

    private void recover(Bucket bucket, List<Registration> moved) {
        var stored = journal.read(bucket.key);
        bucket.records = stored.sequence();
        var here = new HashMap<String, Boolean>();
        for (var entry : stored.entries()) {
            if (entry.kind() == Entry.Kind.SNAPSHOT) {
                bucket.snapshotBytes = entry.payload().length;
            } else {
                bucket.bytesSinceSnapshot += entry.payload().length;
            }
            var in = Unpooled.wrappedBuffer(entry.payload());
            while (in.isReadable()) {
                boolean isHere = Primitives.readByte(in) != 0;
                var registration = Registration.read(in);
                bucket.registrations.put(registration.name(), registration);
                here.put(registration.name(), isHere);
            }
        }
        bucket.registrations.values().stream()
                .filter(each -> here.getOrDefault(each.name(), false) && !each.isGone() && !isHere(each))
                .forEach(moved::add);
    }

    static int bucketOf(String name) {
        return Math.floorMod(StableHash.of(name), BUCKETS);
    }

    private boolean isHere(Registration registration) {
        return registration.host().address().equals(self.address());
    }

    List<Registration> all() {
        return buckets.stream()
                .map(each -> each.registrations.values())
                .flatMap(Collection::stream)
                .toList();
    }

    /** Persists a new registration, if its actor is bound. */
    void persist(Registration registration) {
        var name = registration.name();
        var bucket = buckets.get(bucketOf(name));
        if (!registration.encoded().bound() || (registration.isGone() && !bucket.registrations.containsKey(name))) {
            return;
        }
        bucket.registrations.put(name, registration);
        bucket.changed.put(name, registration);
        if (!bucket.isWriting) {
            write(bucket);
        }
    }

    /** Keeps one write per bucket in flight, which batches changes and keeps the journal from blocking the loop. */
    private void write(Bucket bucket) {
        bucket.isWriting = true;
        var out = Unpooled.buffer();
        boolean isSnapshot = bucket.bytesSinceSnapshot > Math.max(MIN_BYTES_BETWEEN_SNAPSHOTS, bucket.snapshotBytes);
        if (isSnapshot) {
            bucket.registrations.values().removeIf(each -> each.isGone() && !isKnown.test(each.name()));
            bucket.registrations.values().forEach(each -> write(out, each));
            bucket.snapshotBytes = out.readableBytes();
            bucket.bytesSinceSnapshot = 0;
        } else {
            bucket.changed.values().forEach(each -> write(out, each));
            bucket.bytesSinceSnapshot += out.readableBytes();
        }
        bucket.changed.clear();
        var kind = isSnapshot ? Entry.Kind.SNAPSHOT : Entry.Kind.CHANGE;
        var receipt = new CallbackReceipt(
                () -> loop.dispatch(() -> written(bucket)), cause -> loop.schedule(RETRY_NANOS, () -> retry(bucket)));
        journal.append(bucket.key, ++bucket.records, kind, ByteBufUtil.getBytes(out), receipt);
    }

    private void write(ByteBuf out, Registration registration) {
        registration.write(out.writeBoolean(isHere(registration)));
    }

    private void written(Bucket bucket) {
        bucket.isWriting = false;
        if (!bucket.changed.isEmpty()) {
            write(bucket);
        }
    }

    /** Rereads the sequence number, which is uncertain after a failed write. If that fails, writing stops. */
    private void retry(Bucket bucket) {
        var _ = journal.readAsync(bucket.key).whenComplete((stored, failure) -> {
            if (stored != null) {
                loop.dispatch(() -> {
                    bucket.records = stored.sequence();
                    bucket.changed.putAll(bucket.registrations);
                    write(bucket);
                });
            }
        });
    }
}
