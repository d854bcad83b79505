package dev.casty.cluster.directory;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and adds the registrations of node-bound actors in a journal that no node has open, for offline tools. The
 * format is that of {@link BoundRegistrations}.
 */
public final class OfflineBindings {
    /** A placeholder host. The node that opens the journal adopts these actors. */
    private static final Peer PLACEHOLDER_HOST = new Peer(new NodeAddress("copied", 1), 1);

    private final Map<String, Binding> bindings = new HashMap<>();
    private final Map<Integer, ByteBuf> written = new TreeMap<>();

    /**
     * The stored registration of an actor.
     *
     * @param version increases with each change
     * @param isHere whether its state is in this journal
     */
    public record Binding(EncodedSpec encoded, long version, boolean isHere) {}

    /** Creates an empty set, for a new journal. */
    public OfflineBindings() {}

    /** Reads the registrations of a journal. */
    public OfflineBindings(Function<String, Stored> journal) {
        for (int bucket = 0; bucket < BoundRegistrations.BUCKETS; bucket++) {
            for (var entry : journal.apply(BoundRegistrations.PREFIX + bucket).entries()) {
                var in = Unpooled.wrappedBuffer(entry.payload());
                while (in.isReadable()) {
                    boolean isHere = Primitives.readByte(in) != 0;
                    var read = Registration.read(in);
                    bindings.put(read.name(), new Binding(read.encoded(), read.version(), isHere && !read.isGone()));
                }
            }
        }
    }

    /** Returns the stored registration for a name, or null. */
    public @Nullable Binding find(String name) {
        return bindings.get(name);
    }

    /** Registers an actor whose state is in this journal. */
    public void add(String name, EncodedSpec encoded) {
        var bound = new EncodedSpec(encoded.type(), encoded.bytes(), true);
        var registration = new Registration(name, bound, PLACEHOLDER_HOST, 1, Registration.State.ACTIVE);
        registration.write(written.computeIfAbsent(BoundRegistrations.bucketOf(name), _ -> Unpooled.buffer())
                .writeBoolean(true));
    }

    /** Emits the journal entries for the added actors. */
    public void write(BiConsumer<String, Entry> entry) {
        written.forEach((bucket, bytes) -> entry.accept(
                BoundRegistrations.PREFIX + bucket, new Entry(Entry.Kind.SNAPSHOT, ByteBufUtil.getBytes(bytes))));
    }
}
