package dev.casty.runtime.actor.failure;

import dev.casty.spi.ExceptionType;
import dev.casty.spi.MessageCodecs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An immutable registry of serializable exception classes. If a class has several codecs, the first one is used. */
public final class ExceptionTypes {
    /** The exceptions of the JDK and of the runtime. */
    public static final ExceptionTypes STANDARD = new ExceptionTypes()
            .with(Stream.concat(JdkExceptions.all(), CastyExceptions.all().stream())
                    .toList());

    private final Map<Class<?>, ExceptionType<?>> byClass = new HashMap<>();
    private final Map<String, ExceptionType<?>> byName = new HashMap<>();

    /** The {@link dev.casty.codec.Surroundings} of a system, which knows the exceptions of all its actor types. */
    public interface Source {
        ExceptionTypes exceptionTypes();
    }

    private ExceptionTypes() {}

    /** Returns a registry that also has these types. */
    public ExceptionTypes with(List<ExceptionType<?>> more) {
        var all = new ExceptionTypes();
        for (var type : Stream.concat(all(), more.stream()).toList()) {
            if (!all.byName.containsKey(type.stableName()) && all.byClass.putIfAbsent(type.type(), type) == null) {
                all.byName.put(type.stableName(), type);
            }
        }
        return all;
    }

    public Stream<ExceptionType<?>> all() {
        return byClass.values().stream();
    }

    /** Returns the type for exactly this class, or null if it is not serializable. */
    public @Nullable ExceptionType<?> of(Class<?> type) {
        return byClass.get(type);
    }

    /** Returns the type with this stable name, or null if it is unknown. */
    public @Nullable ExceptionType<?> named(String name) {
        return byName.get(name);
    }

    /** Looks among the standard types and those of one actor, which loads no other actor's classes. */
    static @Nullable ExceptionType<?> of(Class<?> type, MessageCodecs codecs) {
        var standard = STANDARD.of(type);
        if (standard != null) {
            return standard;
        }
        for (var each : codecs.exceptions()) {
            if (each.type() == type) {
                return each;
            }
        }
        return null;
    }

    /** Like {@link #of(Class, MessageCodecs)}, by stable name. */
    static @Nullable ExceptionType<?> named(String name, MessageCodecs codecs) {
        var standard = STANDARD.named(name);
        return standard != null
                ? standard
                : codecs.exceptions().stream()
                        .filter(each -> each.stableName().equals(name))
                        .findFirst()
                        .orElse(null);
    }
}
