package dev.casty.runtime.operations;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.cell.CellRepairs;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of admin requests and cursors. A request is the name of its {@link Call} followed by its arguments.
 * Readers ignore anything after the values that they know, so a later version can append more.
 */
final class AdminWire {
    enum Call {
        SHARDS,
        EFFECTS,
        REPAIR,
        RESTART,
        PASSIVATE,
        FIND,
        SEARCH,
        STATE,
        NODE,
        SAGAS,
        VERSIONS,
        REWRITE,
        SCRUB
    }

    /** The problem of an actor for which no node has answered. */
    static final String CANT_START = "it can't start, or is neither keyed nor in memory";

    private AdminWire() {}

    /** Whether the problem that a node has sent for a rewrite only says that the actor has no instance. */
    static boolean meansNotRunning(String problem) {
        return problem.endsWith(CANT_START) || problem.endsWith(CellRepairs.NOT_RUNNING);
    }

    static byte[] encode(Consumer<Packer> writer) {
        var out = new Packer(Unpooled.buffer());
        writer.accept(out);
        return ByteBufUtil.getBytes(out.buffer());
    }

    /** The depth allows for the deepest value that a state can hold. */
    static Unpacker reader(byte[] bytes) {
        return new Unpacker(Unpooled.wrappedBuffer(bytes), 4 * Unpacker.MAX_DEPTH);
    }

    static String toCursor(Consumer<Packer> writer) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(encode(writer));
    }

    static <T> T fromCursor(String cursor, Function<Unpacker, T> reader) {
        try {
            return reader.apply(reader(Base64.getUrlDecoder().decode(cursor)));
        } catch (CodecException | IllegalArgumentException e) {
            throw new IllegalArgumentException("cursor must be empty or the next() of an earlier page", e);
        }
    }

    static <T> void writeList(Packer out, Collection<T> items, BiConsumer<Packer, T> writer) {
        out.packArrayHeader(items.size());
        items.forEach(each -> writer.accept(out, each));
    }

    static <T> List<T> readList(Unpacker in, Function<Unpacker, T> reader) {
        var items = new ArrayList<T>();
        in.enter();
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            items.add(reader.apply(in));
        }
        in.leave();
        return items;
    }

    static void writeStrings(Packer out, Collection<String> strings) {
        writeList(out, strings, Packer::packString);
    }

    static List<String> readStrings(Unpacker in) {
        return readList(in, Unpacker::unpackString);
    }

    static void writeTime(Packer out, @Nullable Instant time) {
        if (time == null) {
            out.packNil();
        } else {
            out.packLong(time.toEpochMilli());
        }
    }

    static @Nullable Instant readTime(Unpacker in) {
        return in.tryNil() ? null : Instant.ofEpochMilli(in.unpackLong());
    }

    /** Writes a duration that is not negative. */
    static void writeDuration(Packer out, @Nullable Duration duration) {
        out.packLong(duration == null ? -1 : duration.toMillis());
    }

    static @Nullable Duration readDuration(Unpacker in) {
        long millis = in.unpackLong();
        return millis < 0 ? null : Duration.ofMillis(millis);
    }
}
