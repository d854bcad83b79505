package dev.casty.tests.classes;

import dev.casty.ActorSystem;
import dev.casty.spi.ActorCell;
import dev.casty.spi.Target;
import dev.casty.tests.patience.PatientSystem;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The oracle: an instance of the actor's class whose handlers are called directly, and which is never restarted. */
final class PlainObject {
    /** The reply to a message for which the current behavior has no handler. */
    static final String UNHANDLED = "unhandled";

    /** How the name of a handler starts if the actor sends its message to itself. */
    static final String OWN_HANDLER = "receive";

    private final Class<?> type;
    private final Object context;
    /** The current behavior first, and the instance itself last. */
    private final Deque<Object> behaviors = new ArrayDeque<>();

    /** The callbacks, and the messages to itself, that run when the current handler has returned. */
    private final Deque<Callable<?>> mailbox = new ArrayDeque<>();

    /** Runs the other actors that the object talks to. Created on first use. */
    private @Nullable ActorSystem system;

    private PlainObject(Class<?> type) throws ReflectiveOperationException {
        this.type = type;
        var self = create("Ref", proxy(Target.class, (proxy, method, arguments) -> callSelf(method, arguments)));
        context = create(
                "Context", proxy(ActorCell.class, (proxy, method, arguments) -> callCell(method, arguments)), self);
        var instance = type.getConstructors()[0].newInstance(Reflection.constructorArguments(type));
        behaviors.push(instance);
        for (var hook : Reflection.methods(type)
                .filter(each -> each.getName().matches("start\\d*"))
                .toList()) {
            Reflection.call(hook, instance);
        }
    }

    /** Returns the replies to all commands. The object shares its static fields with the actor, so they take turns. */
    static List<String> run(Class<?> type, Script script) throws Exception {
        var plain = new PlainObject(type);
        try {
            var replies = new ArrayList<String>();
            for (var session : script.sessions()) {
                for (var command : session) {
                    replies.add(plain.apply(command));
                    while (!plain.mailbox.isEmpty()) {
                        plain.mailbox.remove().call();
                    }
                }
            }
            return replies;
        } finally {
            if (plain.system != null) {
                plain.system.close();
            }
        }
    }

    /** Returns the reply. A command that the actor must roll back is not applied. */
    private String apply(Command command) throws ReflectiveOperationException {
        var current = behaviors.getFirst();
        var handler = command.handlerIn(current.getClass());
        if (handler.isEmpty()) {
            return UNHANDLED;
        }
        if (command.isRolledBack()) {
            return Command.FAILURE;
        }
        var arguments =
                List.of(command.message(type), context).subList(0, handler.get().getParameterCount());
        return Reflection.call(handler.get(), current, arguments.toArray());
    }

    private @Nullable Object callCell(Method method, Object[] arguments) {
        switch (method.getName()) {
            case "become" -> behaviors.push(arguments[0]);
            case "replace" -> {
                behaviors.pop();
                behaviors.push(arguments[0]);
            }
            case "unbecome" -> behaviors.pop();
            case "pipeToSelf" -> pipeToSelf(arguments);
            case "system" -> {
                if (system == null) {
                    system = PatientSystem.builder().workers(1).build();
                }
                return system;
            }
            default -> throw new UnsupportedOperationException(method.toString());
        }
        return null;
    }

    /** Ignores a failed stage, because the generated callbacks for failures do nothing. */
    @SuppressWarnings("unchecked") // the compiler has checked the call of the context
    private void pipeToSelf(Object[] arguments) {
        var callback = (BiConsumer<Object, Object>) arguments[2];
        var _ = ((CompletionStage<?>) arguments[1])
                .thenAccept(result -> mailbox.add(Executors.callable(() -> callback.accept(arguments[0], result))));
    }

    private @Nullable Object callSelf(Method method, Object[] arguments) {
        if (!method.getName().equals("tell")) {
            throw new UnsupportedOperationException(method.toString());
        }
        var handler = Reflection.methods(type)
                .filter(each -> each.getName().startsWith(OWN_HANDLER))
                .filter(each -> each.getParameterTypes()[0].isInstance(arguments[0]))
                .findFirst()
                .orElseThrow();
        mailbox.add(() -> Reflection.call(handler, behaviors.getLast(), arguments[0]));
        return null;
    }

    private Object proxy(Class<?> service, InvocationHandler handler) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {service}, handler);
    }

    /** Instantiates one of the classes that the processor has generated for the actor. */
    private Object create(String suffix, Object... arguments) throws ReflectiveOperationException {
        var constructor =
                type.getClassLoader().loadClass(type.getName() + suffix).getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return constructor.newInstance(arguments);
    }
}
