package dev.casty.cluster.replicated.keys;

import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.wire.MalformedException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A node's {@code keyedScope} as it is announced to peers, such as {@code quorum-5:/;quorum-3:/=120,quorum-5:/=2}.
 *
 * @param states the number of keyed states on that node by scope, or null if it has had no reason to count them
 */
record ScopeAnnouncement(ShardedName scope, @Nullable Map<ShardedName, Long> states) {
    String text() {
        return states == null
                ? scope.key()
                : states.entrySet().stream()
                        .map(each -> each.getKey().key() + "=" + each.getValue())
                        .sorted()
                        .collect(Collectors.joining(",", scope.key() + ";", ""));
    }

    /** Parses untrusted input. The result is empty if it is malformed. */
    static Optional<ScopeAnnouncement> parse(String text) {
        var parts = text.split(";", -1);
        try {
            return Optional.of(
                    new ScopeAnnouncement(parseScope(parts[0]), parts.length == 1 ? null : parseStates(parts[1])));
        } catch (MalformedException | NumberFormatException unknown) {
            return Optional.empty();
        }
    }

    private static Map<ShardedName, Long> parseStates(String text) {
        var states = new HashMap<ShardedName, Long>();
        for (var each : text.split(",", -1)) {
            int equals = each.indexOf('=');
            if (equals >= 0) {
                states.put(parseScope(each.substring(0, equals)), Long.parseLong(each.substring(equals + 1)));
            }
        }
        return states;
    }

    private static ShardedName parseScope(String key) {
        var scope = ShardedName.parse(key);
        if (!scope.name().isEmpty()) {
            throw new MalformedException("expected a scope without a name");
        }
        return scope;
    }
}
