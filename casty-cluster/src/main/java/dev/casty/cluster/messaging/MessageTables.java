package dev.casty.cluster.messaging;

import dev.casty.codec.Codec;
import dev.casty.runtime.durable.effects.stream.StreamProtocol;
import dev.casty.spi.ActorType;
import dev.casty.spi.MessageCodecs;
import dev.casty.spi.Protocol;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * One node's cache of {@link MessageTable}s. Thread-safe.
 *
 * <p>The tables refer to the application's classes, so a static cache would keep its class loader alive after the node
 * has closed.
 */
public final class MessageTables {
    private final Map<MessageCodecs, MessageTable> tables = new ConcurrentHashMap<>();
    private final Map<Long, Codec<Object>> codecsById = new ConcurrentHashMap<>();

    public MessageTable of(ActorType<?, ?> type) {
        var known = tables.get(type.codecs());
        if (known != null) {
            return known;
        }
        var protocol = type.standsFor().events() == null ? type.protocol() : StreamProtocol.addTo(type.protocol());
        return add(type.codecs(), protocol, type.stableName());
    }

    /** Returns the table of a protocol without replies. */
    public MessageTable of(Protocol protocol) {
        var known = tables.get(protocol.codecs());
        return known == null ? add(protocol.codecs(), protocol, "") : known;
    }

    private MessageTable add(MessageCodecs key, Protocol protocol, String owner) {
        return tables.computeIfAbsent(key, _ -> {
            var table = new MessageTable(protocol, owner);
            for (int number = 0; number < protocol.messages().size(); number++) {
                codecsById.put(table.id(number), protocol.codecs().message(number));
            }
            return table;
        });
    }

    /** Returns the codec for an id from any table, or null if it is unknown. */
    @Nullable
    Codec<Object> codec(long id) {
        return codecsById.get(id);
    }
}
