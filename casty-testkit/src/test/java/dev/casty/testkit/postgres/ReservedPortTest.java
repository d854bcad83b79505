package dev.casty.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.depth.Slow;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import org.junit.jupiter.api.Test;

class ReservedPortTest {
    @Test
    void aServerCanListenOnAReservedPortThatNoOtherReservationGets() throws IOException {
        try (var port = ReservedPort.any()) {
            assertThatThrownBy(() -> new ReservedPort(port.number())).isInstanceOf(BindException.class);

            try (var server = new ServerSocket(port.number(), 1, InetAddress.getLoopbackAddress())) {
                assertThat(server.isBound()).isTrue();
            }
        }
    }

    @Test
    void aPortThatIsInUseIsNotReserved() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> new ReservedPort(server.getLocalPort())).isInstanceOf(BindException.class);
        }
    }

    @Test
    @Slow
    void aPostgresServerKeepsItsPortWhileItIsDown() {
        assumeTrue(PostgresServer.isInstalled(), PostgresServer.MISSING);
        try (var server = PostgresServer.start()) {
            int port = URI.create(server.url().substring("jdbc:".length())).getPort();

            server.stop();

            assertThatThrownBy(() -> new ReservedPort(port)).isInstanceOf(BindException.class);
        }
    }
}
