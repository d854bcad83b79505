package dev.casty.tests.classes;

import dev.casty.spi.ActorCell;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The oracle: an instance of the actor's class whose handlers are called directly, and which is never restarted. */
final class PlainObject {
    /** The reply to a message for which the current behavior has no handler. */
    static final String UNHANDLED = "unhandled";

    private final Class<?> type;
    private final Object context;
    /** The current behavior first, and the instance itself last. */
    private final Deque<Object> behaviors = new ArrayDeque<>();

    PlainObject(Class<?> type) throws ReflectiveOperationException {
        this.type = type;
        context = createContext();
        var instance = type.getConstructors()[0].newInstance(Reflection.constructorArguments(type));
        behaviors.push(instance);
        for (var hook : Reflection.methods(type)
                .filter(each -> each.getName().matches("start\\d*"))
                .toList()) {
            Reflection.call(hook, instance);
        }
    }

    /** Returns the reply. A command that fails is not applied, because the actor must roll it back. */
    String apply(Command command) throws ReflectiveOperationException {
        var current = behaviors.getFirst();
        var handler = command.handlerIn(current.getClass());
        if (handler.isEmpty()) {
            return UNHANDLED;
        }
        if (command.fails()) {
            return Command.FAILURE;
        }
        var arguments =
                List.of(command.message(type), context).subList(0, handler.get().getParameterCount());
        return Reflection.call(handler.get(), current, arguments.toArray());
    }

    /** Creates the generated context on a cell that implements only the stack of behaviors. */
    private Object createContext() throws ReflectiveOperationException {
        var cell = Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {ActorCell.class}, (proxy, method, arguments) -> {
                    switch (method.getName()) {
                        case "become" -> behaviors.push(arguments[0]);
                        case "replace" -> {
                            behaviors.pop();
                            behaviors.push(arguments[0]);
                        }
                        case "unbecome" -> behaviors.pop();
                        default -> throw new UnsupportedOperationException(method.toString());
                    }
                    return null;
                });
        var constructor =
                type.getClassLoader().loadClass(type.getName() + "Context").getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return constructor.newInstance(cell, null);
    }
}
