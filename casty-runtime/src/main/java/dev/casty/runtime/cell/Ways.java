package dev.casty.runtime.cell;

import dev.casty.runtime.durable.Channel;
import dev.casty.runtime.host.Participant;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.Target;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** All {@linkplain Way ways} on which an actor delivers messages. For its own thread. */
final class Ways {
    private final Map<Channel, Way> all = new LinkedHashMap<>();
    private final Map<Target, Way> byReceiver = new HashMap<>();

    /** The one that new messages for a receiver take; null if there is none. */
    @Nullable
    Way to(Target receiver) {
        return byReceiver.get(receiver);
    }

    /** The way of a channel, which new messages for the receiver take from now on. */
    Way add(Channel channel, GeneratedRef to, Participant receiver) {
        var way = new Way(channel, to.actorType(), to.target(), receiver);
        all.put(channel, way);
        byReceiver.put(way.target, way);
        return way;
    }

    /** New messages for the receiver take another way. */
    void close(Way way) {
        byReceiver.remove(way.target, way);
    }

    /** Nothing more comes on it. */
    void remove(Way way) {
        all.remove(way.channel);
        close(way);
    }

    /** All of them now, the oldest first. */
    List<Way> all() {
        return List.copyOf(all.values());
    }

    /** Whether nothing is under way on any of them. */
    boolean areQuiet() {
        return all.values().stream().allMatch(Way::isQuiet);
    }
}
