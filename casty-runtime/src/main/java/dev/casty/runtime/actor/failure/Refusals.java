package dev.casty.runtime.actor.failure;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.spi.ActorType;
import dev.casty.spi.ExceptionType;
import io.netty.buffer.Unpooled;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides in which form an exception reaches the caller of an actor. That form is the same for local and remote
 * callers, so a subclass of a refusal that the compiler hasn't seen is converted to its nearest serializable superclass
 * for both. Thread-safe.
 */
public final class Refusals {
    private Refusals() {}

    /** Returns a {@link DeclaredRefusal} if the actor declares the exception, and otherwise the exception itself. */
    public static Throwable mark(ActorType<?, ?> actor, Throwable thrown, EventBus events) {
        if (!(thrown instanceof RuntimeException refusal) || !actor.isRefusal(thrown)) {
            return thrown;
        }
        var type = nearestSerializable(actor, thrown.getClass());
        if (type != null && type.type() == thrown.getClass()) {
            if (events.isFirstRefusal(thrown.getClass())) {
                checkMessage(type, refusal, events);
            }
            return new DeclaredRefusal(refusal);
        }
        var copy = type == null ? null : copy(type, thrown);
        if (events.isFirstRefusal(thrown.getClass())) {
            events.warn(
                    thrown.getClass(),
                    actor.name() + " refused a message with "
                            + thrown.getClass().getName()
                            + ", a subclass of a declared refusal for which it has no codec. Callers get "
                            + (copy == null
                                    ? "an ActorFailedException"
                                    : copy.getClass().getName())
                            + " instead. Add the subclass to the actor's refusals");
        }
        return copy == null ? thrown : new DeclaredRefusal(copy);
    }

    private static @Nullable ExceptionType<?> nearestSerializable(ActorType<?, ?> actor, Class<?> thrown) {
        var codecs = actor.standsFor().codecs();
        for (Class<?> each = thrown; each != null && codecs.isRefusal(each); each = each.getSuperclass()) {
            var type = ExceptionTypes.of(each, codecs);
            if (type != null) {
                return type;
            }
        }
        return null;
    }

    /** The compiler can't see whether a constructor passes its string on unchanged. */
    private static void checkMessage(ExceptionType<?> type, RuntimeException refusal, EventBus events) {
        var copy = copy(type, refusal);
        if (copy != null && !Objects.equals(copy.getMessage(), refusal.getMessage())) {
            events.warn(
                    type.type(),
                    "The refusal " + type.type().getName() + " has another message after it was stored or sent to"
                            + " another node. Keep the constructor's arguments in fields of the same names, or pass"
                            + " the message to the superclass unchanged");
        }
    }

    private static @Nullable RuntimeException copy(ExceptionType<?> type, Throwable original) {
        try {
            var bytes = Unpooled.buffer();
            ExceptionChains.write(new Packer(bytes), type, original);
            var copy = ExceptionChains.read(new Unpacker(bytes), type, original.getCause());
            copy.setStackTrace(original.getStackTrace());
            return (RuntimeException) copy;
        } catch (RuntimeException _) { // from a codec, or from the exception's constructor
            return null;
        }
    }
}
