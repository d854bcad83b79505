package dev.casty.processor.driver;

import dev.casty.ActorRef;
import dev.casty.spi.ActorCell;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.Handlers;
import dev.casty.spi.Target;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stands in for the runtime behind a generated ref or context, and records the calls that it receives. */
public final class FakeRuntime {
    private final List<List<Object>> calls = new ArrayList<>();
    private final Object proxy = Proxy.newProxyInstance(
            FakeRuntime.class.getClassLoader(), new Class<?>[] {ActorCell.class, Target.class}, this::invoke);

    public ActorCell cell() {
        return (ActorCell) proxy;
    }

    public <R extends ActorRef> R ref(ActorType<?, R> type) {
        return type.ref((Target) proxy);
    }

    /** Returns the calls so far, each as the method name followed by the arguments. */
    public List<List<Object>> calls() {
        return calls;
    }

    public static List<Object> call(Object... nameAndArguments) {
        return List.of(nameAndArguments);
    }

    /** Dispatches a message as the runtime does, and returns the handler's result or an {@code Outcome}. */
    public static <T> @Nullable Object dispatch(
            Handlers<T> handlers, T receiver, Object message, GeneratedContext<?> context) throws Throwable {
        return handlers.handle(receiver, handlers.numberOf(message), message, context);
    }

    private @Nullable Object invoke(Object self, Method method, Object @Nullable [] arguments) {
        var call = new ArrayList<Object>(arguments == null ? List.of() : Arrays.asList(arguments));
        return switch (method.getName()) {
            case "target" -> self;
            case "path", "toString" -> "/fake";
            case "hashCode" -> System.identityHashCode(self);
            case "equals" -> self == call.getFirst();
            default -> {
                call.addFirst(method.getName());
                calls.add(call);
                yield null;
            }
        };
    }
}
