package dev.casty.postgres.database;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/**
 * Finds the local address through which this process reaches a database. The server's view ({@code inet_client_addr})
 * would be that of a pooler or a NAT gateway, so the operating system's routing table is asked instead.
 */
public final class LocalRoute {
    /** Routing doesn't depend on the port. */
    private static final int ANY_PORT = 5432;

    private LocalRoute() {}

    /** Connects once, because only a connection reveals the URL of a data source. */
    public static Optional<InetAddress> to(Database database) throws SQLException {
        try (var connection = new Connector(database, Purpose.onAnyServer()).connectWithRetries(Connector.Step.NONE)) {
            return hostsIn(connection.url()).stream()
                    .flatMap(host -> to(host).stream())
                    .findFirst();
        }
    }

    static List<String> hostsIn(String url) {
        var properties = Driver.parseURL(url, null);
        var hosts = properties == null ? null : PGProperty.PG_HOST.getOrDefault(properties);
        return hosts == null ? List.of() : List.of(hosts.split(",", -1));
    }

    /** Connecting a datagram socket selects a route, but sends nothing. */
    private static Optional<InetAddress> to(String host) {
        try (var socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(InetAddress.getByName(host), ANY_PORT));
            return Optional.of(socket.getLocalAddress()).filter(each -> !each.isAnyLocalAddress());
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }
}
