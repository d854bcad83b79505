package dev.casty.cluster.transport.netty;

import dev.casty.cluster.transport.RefusalReason;
import io.netty.channel.Channel;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Limits the number of inbound connections that have not finished their handshake, by closing the oldest.
 *
 * <p>A client that holds connections open therefore can't lock out real nodes, whose handshakes take only a round trip
 * or two. Confined to the event loop.
 */
final class PendingHandshakes {
    private final TransportContext transport;
    private final Set<Channel> waiting = new LinkedHashSet<>();
    private final Set<Channel> ignored = new HashSet<>();

    PendingHandshakes(TransportContext transport) {
        this.transport = transport;
    }

    void enter(Channel channel) {
        waiting.add(channel);
        if (waiting.size() > transport.settings.maxHandshakes()) {
            var oldest = waiting.iterator().next();
            waiting.remove(oldest);
            transport.refused(RefusalReason.TOO_MANY, String.valueOf(oldest.remoteAddress()), "");
            Channels.close(oldest);
        }
    }

    /** Marks a connection that gets no reply because of an injected partition. */
    void ignore(Channel channel) {
        ignored.add(channel);
    }

    void leave(Channel channel) {
        waiting.remove(channel);
        ignored.remove(channel);
    }

    /** Closes the ignored connections, so that their nodes dial again. */
    void closeIgnored() {
        List.copyOf(ignored).forEach(Channels::close);
    }

    void close() {
        List.copyOf(waiting).forEach(Channels::close);
        waiting.clear();
    }
}
