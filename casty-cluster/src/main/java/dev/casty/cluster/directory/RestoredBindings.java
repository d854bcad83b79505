package dev.casty.cluster.directory;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.journal.RestoredJournal;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Restores the {@link BoundRegistrations} of a backup, one bucket at a time. The restored nodes may have other addresses,
 * or each other's, so no actor stays bound to an address. Its node claims it when it opens the journal with its state.
 */
public final class RestoredBindings {
    private static final Peer UNCLAIMED = new Peer(new NodeAddress("restored.invalid", 1), 1);
    private static final int NO_JOURNAL = -1;

    /** A registration, and the index of the journal that has the actor's state. */
    private record Bound(Registration registration, int journal) {
        Bound newer(Bound other) {
            return other.registration.overrides(registration) ? other : this;
        }
    }

    private RestoredBindings() {}

    public static boolean isKey(String key) {
        return key.startsWith(BoundRegistrations.PREFIX);
    }

    /** Gives all journals the same registrations. */
    public static void restore(List<RestoredJournal> journals) {
        var nodes = journals.stream().map(RestoredJournal::node).collect(Collectors.toSet());
        for (int bucket = 0; bucket < BoundRegistrations.BUCKETS; bucket++) {
            var key = BoundRegistrations.PREFIX + bucket;
            var newest = new TreeMap<String, Bound>();
            for (int index = 0; index < journals.size(); index++) {
                for (var each : read(journals.get(index).source().read(key), index)) {
                    // A node in the backup knows best what it has. Others may have heard of a change that it hasn't
                    // stored.
                    if (each.journal() == index
                            || !nodes.contains(
                                    each.registration().host().address().toString())) {
                        newest.merge(each.registration().name(), each, Bound::newer);
                    }
                }
            }
            newest.values().removeIf(each -> each.registration().isGone());
            for (int index = 0; index < journals.size() && !newest.isEmpty(); index++) {
                journals.get(index).target().put(key, List.of(entryOf(newest.values(), index)));
            }
        }
    }

    private static Collection<Bound> read(Stored bucket, int journal) {
        var latest = new HashMap<String, Bound>();
        for (var entry : bucket.entries()) {
            var in = Unpooled.wrappedBuffer(entry.payload());
            while (in.isReadable()) {
                boolean isHere = Primitives.readByte(in) != 0;
                var registration = Registration.read(in);
                latest.put(registration.name(), new Bound(registration, isHere ? journal : NO_JOURNAL));
            }
        }
        return latest.values();
    }

    /** The actors of a node that was left out stay bound to it, so that they don't silently start empty elsewhere. */
    private static Entry entryOf(Collection<Bound> bucket, int journal) {
        var out = Unpooled.buffer();
        for (var each : bucket) {
            var known = each.registration();
            var host = each.journal() == NO_JOURNAL ? known.host() : UNCLAIMED;
            new Registration(known.name(), known.encoded(), host, known.version(), known.state())
                    .write(out.writeBoolean(each.journal() == journal));
        }
        return new Entry(Entry.Kind.SNAPSHOT, ByteBufUtil.getBytes(out));
    }
}
