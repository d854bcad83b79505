package dev.casty.cluster.transport.handshake;

import dev.casty.cluster.transport.Transport;
import io.netty.buffer.ByteBuf;

/** An inclusive range of protocol versions. */
public record VersionRange(int first, int last) {
    public static final VersionRange SUPPORTED = new VersionRange(Transport.PREVIOUS_VERSION, Transport.VERSION);

    /** Returns the highest version in both ranges, or 0 if they don't overlap. */
    public int common(VersionRange other) {
        int latest = Math.min(last, other.last);
        return latest >= Math.max(first, other.first) ? latest : 0;
    }

    public boolean includes(int version) {
        return first <= version && version <= last;
    }

    public void write(ByteBuf out) {
        out.writeShort(first).writeShort(last);
    }

    public static VersionRange read(ByteBuf in) {
        var read = new VersionRange(HandshakeFields.readUnsignedShort(in), HandshakeFields.readUnsignedShort(in));
        if (read.first < 1 || read.last < read.first) {
            throw new MalformedHandshakeException("expected a range of versions");
        }
        return read;
    }

    @Override
    public String toString() {
        return first == last ? "version " + first : "versions " + first + " to " + last;
    }
}
