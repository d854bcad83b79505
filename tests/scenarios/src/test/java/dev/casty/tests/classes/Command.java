package dev.casty.tests.classes;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;

/**
 * A message for the handler of one part.
 *
 * @param fails whether the handler throws after the operation, so that the actor must roll it back
 */
record Command(Part part, int operation, int n, boolean fails) {
    static final String FAILURE = "deliberate failure";

    /** The name of the static method with which a message's class may create its instances. */
    static final String FACTORY = "create";

    static Command release(Part part) {
        return new Command(part, Part.RELEASE, 0, false);
    }

    static Command refuse(Part part, int n) {
        return new Command(part, Part.REFUSE, n, false);
    }

    /** Whether the message must leave no trace, because its handler fails or refuses it. */
    boolean isRolledBack() {
        return fails || operation == Part.REFUSE;
    }

    static Command show(Part part) {
        return new Command(part, 0, 0, false);
    }

    /** Finds the handler in a class or its supertypes, whatever its visibility. */
    Optional<Method> handlerIn(Class<?> type) {
        return Reflection.methods(type)
                .filter(each -> each.getName().equals(part.handlerName()))
                .findFirst();
    }

    /** Creates the message for an actor's class. Without a factory, components beyond the usual ones are null. */
    Object message(Class<?> actor) throws ReflectiveOperationException {
        var type = handlerIn(actor).orElseThrow().getParameterTypes()[0];
        if (type.isSealed()) {
            type = type.getPermittedSubclasses()[n % type.getPermittedSubclasses().length];
        }
        var factory = Arrays.stream(type.getDeclaredMethods())
                .filter(each -> each.getName().equals(FACTORY))
                .findFirst();
        if (factory.isPresent()) {
            factory.get().setAccessible(true);
            return factory.get().invoke(null, operation, n, fails);
        }
        var constructor = type.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return constructor.newInstance(
                Arrays.copyOf(new Object[] {operation, n, fails}, constructor.getParameterCount()));
    }

    @Override
    public String toString() {
        return part.handlerName() + "(" + operation + ", " + n + (fails ? ", fails)" : ")");
    }
}
