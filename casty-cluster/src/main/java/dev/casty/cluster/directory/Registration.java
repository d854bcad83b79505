package dev.casty.cluster.directory;

import static dev.casty.cluster.wire.Primitives.readByte;
import static dev.casty.cluster.wire.Primitives.readPeer;
import static dev.casty.cluster.wire.Primitives.readString;
import static dev.casty.cluster.wire.Primitives.readVarint;
import static dev.casty.cluster.wire.Primitives.writePeer;
import static dev.casty.cluster.wire.Primitives.writeString;
import static dev.casty.cluster.wire.Primitives.writeVarint;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.runtime.storage.StableHash;
import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * A versioned directory entry that records where an unsharded clustered actor is.
 *
 * @param name the actor's name
 * @param encoded its serialized spec
 * @param host the process that runs it; for a bound actor, the node whose journal holds its state
 * @param version increases with each change, and the higher version wins
 * @param state whether it is running
 */
public record Registration(String name, EncodedSpec encoded, Peer host, long version, State state) {
    private static final List<State> STATES = List.of(State.ACTIVE, State.STOPPED, State.GONE);

    enum State {
        ACTIVE,
        /** Stopped with its state in the host's journal, so it can be reactivated only there. */
        STOPPED,
        /** Stopped without state. The entry is a tombstone. */
        GONE
    }

    /** Returns whether this entry supersedes another: the higher version wins, and then the lower host uid. */
    boolean overrides(Registration other) {
        return version > other.version || (version == other.version && host.uid() < other.host.uid());
    }

    boolean isGone() {
        return state == State.GONE;
    }

    /** Returns a copy with another spec. */
    Registration with(EncodedSpec changed) {
        return new Registration(name, changed, host, version, state);
    }

    /** Returns the next version, with the given host and state. */
    Registration next(Peer newHost, State newState) {
        var kept = newState == State.GONE ? encoded.withoutArguments() : encoded;
        return new Registration(name, kept, newHost, version + 1, newState);
    }

    /** Returns this entry's contribution to a checksum. A tombstone contributes 0, like an absent entry. */
    long hash() {
        return isGone()
                ? 0
                : StableHash.numbered(
                        StableHash.numbered(StableHash.of(name), version), host.uid() + STATES.indexOf(state));
    }

    void write(ByteBuf out) {
        writeString(out, name);
        out.writeByte(STATES.indexOf(state));
        writeVarint(out, version);
        writePeer(out, host);
        encoded.write(out);
    }

    static Registration read(ByteBuf in) {
        var name = readString(in, ActorAddress.MAX_NAME_BYTES);
        int state = readByte(in);
        if (state >= STATES.size()) {
            throw new MalformedException("unknown state " + state + " in a registration");
        }
        long version = readVarint(in);
        var host = readPeer(in);
        return new Registration(name, EncodedSpec.read(in), host, version, STATES.get(state));
    }
}
