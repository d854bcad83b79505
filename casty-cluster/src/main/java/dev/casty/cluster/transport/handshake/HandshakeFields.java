package dev.casty.cluster.transport.handshake;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Reads and writes the fields of handshake messages: numbers, short strings and addresses. All input is validated. */
public final class HandshakeFields {
    /** The maximum length of a string in UTF-8. */
    public static final int MAX_BYTES = 255;

    /** The characters of DNS names, IPv4 addresses and IPv6 addresses with a zone. */
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._:%-]+");

    private HandshakeFields() {}

    public static boolean isHost(String host) {
        return host.length() <= MAX_BYTES && HOST.matcher(host).matches();
    }

    public static void write(ByteBuf out, String text) {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        int length = Math.min(bytes.length, MAX_BYTES);
        out.writeByte(length).writeBytes(bytes, 0, length);
    }

    static String read(ByteBuf in) {
        int length = in.isReadable() ? in.readUnsignedByte() : 0;
        if (in.readableBytes() < length) {
            throw new MalformedHandshakeException("expected a string of " + length + " bytes");
        }
        return in.readCharSequence(length, StandardCharsets.UTF_8).toString();
    }

    /** Reads a string for logging, replacing unprintable characters to prevent log injection. */
    static String readPrintable(ByteBuf in) {
        return read(in).replaceAll("[^ -~]", "?");
    }

    public static void write(ByteBuf out, NodeAddress address) {
        write(out, address.host());
        out.writeShort(address.port());
    }

    static NodeAddress readAddress(ByteBuf in) {
        var host = read(in);
        int port = readUnsignedShort(in);
        if (!isHost(host) || port == 0) {
            throw new MalformedHandshakeException("expected a node's address");
        }
        return new NodeAddress(host, port);
    }

    static void write(ByteBuf out, Peer peer) {
        write(out, peer.address());
        out.writeLong(peer.uid());
    }

    static Peer readPeer(ByteBuf in) {
        return new Peer(readAddress(in), readLong(in));
    }

    static int readByte(ByteBuf in) {
        if (!in.isReadable()) {
            throw new MalformedHandshakeException("expected a byte");
        }
        return in.readUnsignedByte();
    }

    static int readUnsignedShort(ByteBuf in) {
        if (in.readableBytes() < Short.BYTES) {
            throw new MalformedHandshakeException("expected a 2-byte number");
        }
        return in.readUnsignedShort();
    }

    static long readLong(ByteBuf in) {
        if (in.readableBytes() < Long.BYTES) {
            throw new MalformedHandshakeException("expected an 8-byte number");
        }
        return in.readLong();
    }
}
