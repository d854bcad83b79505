package dev.casty.cluster.transport.netty;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/** Opens the server socket on which a node accepts connections from its peers. */
final class ConnectionAcceptor {
    private ConnectionAcceptor() {}

    /**
     * Binds the port. No connections are accepted until auto-read is enabled on the returned channel.
     *
     * @param accepted called on the event loop with each new connection
     * @throws UncheckedIOException if the port can't be bound
     */
    static Channel listen(TransportSettings settings, EventLoopGroup threads, Consumer<Channel> accepted) {
        var bound = new ServerBootstrap()
                .group(threads)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel connected) {
                        accepted.accept(connected);
                    }
                })
                .bind(socketAddress(settings))
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new UncheckedIOException(
                    "casty cannot listen at " + settings.bind() + ": use an address of this machine and a free port",
                    new IOException(bound.cause()));
        }
        return bound.channel();
    }

    /** Checks that the bind address is unreachable from other machines, as required without TLS. */
    static void requireLoopback(TransportSettings settings) {
        var address = socketAddress(settings);
        if (!address.isUnresolved() && !address.getAddress().isLoopbackAddress()) {
            throw new IllegalArgumentException("casty would listen at " + settings.bind()
                    + ", which other machines can reach: use a shared journal, configure certificates with tls(...),"
                    + " or call insecure() if the network is trusted");
        }
    }

    private static InetSocketAddress socketAddress(TransportSettings settings) {
        return new InetSocketAddress(settings.bind().host(), settings.bind().port());
    }
}
