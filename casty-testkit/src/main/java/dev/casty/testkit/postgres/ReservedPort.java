package dev.casty.testkit.postgres;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A loopback TCP port that stays available to one server before it has started and while it is down.
 *
 * <p>The port is below the ephemeral range, so the system never assigns it to a connection. Other reservations, also in
 * other processes, are kept away by the UDP port with the same number, which is held until {@link #close}.
 */
final class ReservedPort implements AutoCloseable {
    private static final int FIRST = 10_000;
    private static final int END = 17_000;
    private static final int MAX_ATTEMPTS = 100;

    private final int number;
    private final DatagramSocket reservation;

    /** Fails with a {@link BindException} if the port is reserved or in use. */
    ReservedPort(int number) throws IOException {
        this.number = number;
        reservation = new DatagramSocket(number, InetAddress.getLoopbackAddress());
        try {
            new ServerSocket(number, 1, InetAddress.getLoopbackAddress()).close();
        } catch (IOException e) {
            reservation.close();
            throw e;
        }
    }

    /** Reserves any free port. */
    static ReservedPort any() throws IOException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                return new ReservedPort(ThreadLocalRandom.current().nextInt(FIRST, END));
            } catch (BindException _) {
                // try another port
            }
        }
        throw new BindException("found no free port for PostgreSQL between " + FIRST + " and " + END);
    }

    int number() {
        return number;
    }

    @Override
    public void close() {
        reservation.close();
    }
}
