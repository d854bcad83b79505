package dev.casty.cluster.link;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/** Identifies the actor on a remote node that an item is addressed to, by export number or by name. */
public sealed interface ActorAddress {
    /** The maximum length of a clustered actor's name in UTF-8. */
    int MAX_NAME_BYTES = 4 * 255;

    /** An actor whose ref was sent to other nodes, identified by the number that its node assigned. */
    record Exported(long number) implements ActorAddress {
        /** Rejects 0, which marks a name on the wire. */
        public Exported {
            if (number < 1) {
                throw new IllegalArgumentException("number must be at least 1, but was " + number);
            }
        }
    }

    /** A clustered actor, identified by its name. */
    final class Named implements ActorAddress {
        private final String name;
        private final byte[] utf8;

        public Named(String name) {
            this.name = name;
            utf8 = name.getBytes(StandardCharsets.UTF_8);
        }

        public String name() {
            return name;
        }

        byte[] utf8() {
            return utf8;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Named named && named.name.equals(name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** Writes either the number, or 0 followed by the name. */
    default void write(ByteBuf out) {
        switch (this) {
            case Exported(long number) -> Primitives.writeVarint(out, number);
            case Named named -> {
                Primitives.writeVarint(out, 0);
                Primitives.writeVarint(out, named.utf8.length);
                out.writeBytes(named.utf8);
            }
        }
    }

    static ActorAddress read(ByteBuf in) {
        long number = Primitives.readVarint(in);
        return number != 0 ? new Exported(number) : readName(in);
    }

    /** Reads an address from an array-backed buffer, reusing a cached name if possible. */
    static ActorAddress read(ByteBuf in, ActorNameCache recent) {
        long number = Primitives.readVarint(in);
        return number != 0 ? new Exported(number) : recent.read(in);
    }

    static Named readName(ByteBuf in) {
        var name = Primitives.readString(in, MAX_NAME_BYTES);
        if (name.isEmpty()) {
            throw new MalformedException("expected an actor name");
        }
        return new Named(name);
    }
}
