package dev.casty.depth;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Reserves loopback TCP ports for tests that must know a port before a node binds it, or across a restart.
 *
 * <p>Binding port 0 and closing the socket is a race: the system may give that port to any other server or outgoing
 * connection. These ports are below the ephemeral range, so the system never assigns them. To keep other test JVMs
 * away, this JVM holds the UDP port with the same number until it exits.
 */
public final class FreePorts {
    private static final int FIRST = 20_000;
    /** The clusters of tests/stored have fixed ports from here on. The ephemeral range starts at 32768 or later. */
    private static final int END = 27_000;

    private static final int MAX_ATTEMPTS = 100;
    private static final List<DatagramSocket> RESERVATIONS = new CopyOnWriteArrayList<>();

    private FreePorts() {}

    /** Returns a port that is free and that no other test will get. */
    public static int reserve() {
        IOException failure = null;
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(FIRST, END);
            try {
                RESERVATIONS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
                new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
                return port;
            } catch (IOException inUse) {
                failure = inUse;
            }
        }
        throw new IllegalStateException("Found no free port between " + FIRST + " and " + END, failure);
    }
}
