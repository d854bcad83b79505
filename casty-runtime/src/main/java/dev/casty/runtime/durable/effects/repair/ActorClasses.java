package dev.casty.runtime.durable.effects.repair;

import dev.casty.codec.CodecException;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.ActorType;
import dev.casty.spi.KeyType;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Looks up stored class names, and remembers the missing ones, because each miss searches the class path. Thread-safe. */
public final class ActorClasses {
    private final Supplier<TypeIndex> types;
    private final Map<String, String> missing = new ConcurrentHashMap<>();

    public ActorClasses(Supplier<TypeIndex> types) {
        this.types = types;
    }

    /** Returns the class with a stable name, or null. */
    public @Nullable ActorType<?, ?> find(String stableName) {
        if (stableName.isEmpty() || missing.containsKey(stableName)) {
            return null;
        }
        try {
            return types.get().require(stableName);
        } catch (CodecException e) {
            missing.put(stableName, String.valueOf(e.getMessage()));
            return null;
        }
    }

    /** Returns why this program can't create actors of a class, or an empty string. */
    public String problem(String stableName) {
        return find(stableName) == null ? missing.getOrDefault(stableName, "") : "";
    }

    public String displayName(String stableName) {
        var type = find(stableName);
        return type == null ? StoredState.withoutPackage(stableName) : type.name();
    }

    /** Returns the durable keyed class that an actor's name belongs to, or null. */
    public @Nullable KeyType<?> keyOf(String name) {
        return types.get().keys().stream()
                .filter(each -> each.type().durable() && each.parse(name) != null)
                .findFirst()
                .orElse(null);
    }
}
