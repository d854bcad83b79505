package dev.casty.testkit.lookup;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.ActorCell;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.Target;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Finds the generated actor type that the test kit needs for a fake, a recording ref or a test context. */
public final class ActorTypeLookup {
    private static final List<ActorType<?, ?>> ALL = TypeIndex.load().all().values().stream()
            .sorted(Comparator.<ActorType<?, ?>>comparingInt(
                            each -> each.messages().size())
                    .thenComparing(ActorType::stableName))
            .toList();

    private ActorTypeLookup() {}

    /** Returns all actor types on the class path. */
    public static List<ActorType<?, ?>> all() {
        return ALL;
    }

    /** Returns the actor type that has the given generated ref class. */
    @SuppressWarnings("unchecked") // the type creates refs of this class
    public static <R extends ActorRef> ActorType<?, R> byRef(Class<R> ref) {
        for (var type : ALL) {
            if (type.ref(UnusableTarget.INSTANCE).getClass() == ref) {
                return (ActorType<?, R>) type;
            }
        }
        throw new IllegalArgumentException("no actor class has the ref class " + ref.getName()
                + ": pass the ref class that is generated for an @Actor, such as CartRef.class, and compile the actor"
                + " with casty-processor");
    }

    /**
     * Creates a context for the cell.
     *
     * @param context the context class that is generated for an actor, such as {@code CartContext.class}
     */
    public static <C extends GeneratedContext<?>> C context(Class<C> context, ActorCell cell) {
        for (var type : ALL) {
            var created = type.context(cell);
            if (created.getClass() == context) {
                return context.cast(created);
            }
        }
        throw new IllegalArgumentException("no actor class has the context class " + context.getName()
                + ": pass the context class that is generated for an @Actor, such as CartContext.class, and compile the"
                + " actor with casty-processor");
    }

    /** Returns the actor type that accepts all these messages and the fewest others, or null if there is none. */
    public static @Nullable ActorType<?, ?> accepting(Class<?> messages) {
        return ALL.stream()
                .filter(each -> each.messages().takesAll(messages))
                .findFirst()
                .orElse(null);
    }

    /** The target of refs that are created only to find out their class. */
    private enum UnusableTarget implements Target {
        INSTANCE;

        @Override
        public void tell(Object message) {
            throw new UnsupportedOperationException();
        }

        @Override
        public @Nullable Object ask(Object message, @Nullable Duration timeout) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <T extends @Nullable Object> CompletableFuture<T> askAsync(Object message, @Nullable Duration timeout) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String path() {
            return "/";
        }

        @Override
        public ActorSystem system() {
            throw new UnsupportedOperationException();
        }
    }
}
