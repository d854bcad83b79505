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

    static Command show(Part part) {
        return new Command(part, 0, 0, false);
    }

    /** Finds the handler in a class or its supertypes, whatever its visibility. */
    Optional<Method> handlerIn(Class<?> type) {
        return Reflection.methods(type)
                .filter(each -> each.getName().equals(part.handlerName()))
                .findFirst();
    }

    /** Creates the message for an actor's class. Components beyond the usual ones are null. */
    Object message(Class<?> actor) throws ReflectiveOperationException {
        var type = handlerIn(actor).orElseThrow().getParameterTypes()[0];
        if (type.isSealed()) {
            type = type.getPermittedSubclasses()[n % type.getPermittedSubclasses().length];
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
