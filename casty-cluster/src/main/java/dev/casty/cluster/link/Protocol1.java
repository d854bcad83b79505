package dev.casty.cluster.link;

import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The encodings that are used only with peers of protocol 1, which are the releases up to Preview 3.
 *
 * <p>Such a peer announces no {@link Capabilities}. They are inferred from its {@link ItemKind#STORE} item, which has
 * flags for some features, and lists others among the actor classes under names that no class can have. Each kind of request has its own pair
 * of items.
 */
public final class Protocol1 {
    static final int VERSION = 1;

    private static final String KEYED = "@keyed";
    private static final String ADMIN = "@admin";

    /** Tells a peer of protocol 1 that this node answers queries for keys and admin requests. */
    static final List<String> PSEUDO_CLASSES = List.of(KEYED, ADMIN);

    private static final List<ItemPair> PAIRS = List.of(
            new ItemPair(RequestKind.OTHER_SCOPE, 40, 41),
            new ItemPair(RequestKind.INSPECTION, 42, 43),
            new ItemPair(RequestKind.KEYS, 50, 51),
            new ItemPair(RequestKind.ADMIN, 60, 61));

    /** The items of one kind of request. Only admin requests can fail, and their ids are longs instead of varints. */
    private record ItemPair(RequestKind kind, int request, int response) implements RequestFormat {
        @Override
        public void writeRequest(ByteBuf out, long id, RequestKind any) {
            writeId(out.writeByte(request), id);
        }

        @Override
        public RequestHeader readRequest(ByteBuf in) {
            return new RequestHeader(readId(in), kind);
        }

        @Override
        public void writeResponse(ByteBuf out, long id, boolean hasSucceeded) {
            writeId(out.writeByte(response), id);
            if (reportsFailures()) {
                out.writeBoolean(hasSucceeded);
            }
        }

        @Override
        public ResponseHeader readResponse(ByteBuf in) {
            return new ResponseHeader(readId(in), !reportsFailures() || Primitives.readByte(in) != 0);
        }

        @Override
        public boolean reportsFailures() {
            return kind == RequestKind.ADMIN;
        }

        private void writeId(ByteBuf out, long id) {
            if (kind == RequestKind.ADMIN) {
                out.writeLong(id);
            } else {
                Primitives.writeVarint(out, id);
            }
        }

        private long readId(ByteBuf in) {
            return kind == RequestKind.ADMIN ? Primitives.readLong(in) : Primitives.readVarint(in);
        }
    }

    private Protocol1() {}

    /** Returns the format of a kind of request whose capability a peer of protocol 1 can have. */
    static RequestFormat formatOf(RequestKind kind) {
        return Objects.requireNonNull(find(each -> each.kind() == kind), "format");
    }

    /** Returns null if the item is not a request. */
    static @Nullable RequestFormat formatOfRequest(int itemKind) {
        return find(each -> each.request() == itemKind);
    }

    /** Returns null if the item is not a response. */
    static @Nullable RequestFormat formatOfResponse(int itemKind) {
        return find(each -> each.response() == itemKind);
    }

    private static @Nullable RequestFormat find(Predicate<ItemPair> test) {
        return PAIRS.stream().filter(test).findFirst().orElse(null);
    }

    /** Infers a peer's capabilities from the flags and the actor classes that it has announced. */
    public static Capabilities capabilities(boolean hasScopeFlag, boolean hasInspectionFlag, Set<String> classes) {
        var features = EnumSet.noneOf(Capability.class);
        if (hasScopeFlag) {
            features.add(Capability.SCOPE_QUERIES);
        }
        if (hasInspectionFlag) {
            features.add(Capability.INSPECTION);
        }
        // All of these came with Preview 3, which lists keys even if its program has no keyed class and omits KEYED.
        if (classes.contains(ADMIN)) {
            features.addAll(List.of(
                    Capability.ADMIN, Capability.KEY_QUERIES, Capability.CALLS_AND_EVENTS, Capability.LOST_COMMITS));
        }
        return new Capabilities(VERSION, features);
    }
}
