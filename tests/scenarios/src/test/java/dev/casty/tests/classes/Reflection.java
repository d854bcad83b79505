package dev.casty.tests.classes;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.stream.Stream;

/** Access to generated classes, whose members are often not public. */
final class Reflection {
    private Reflection() {}

    /** Returns the methods of a class and its supertypes, starting with its own. */
    static Stream<Method> methods(Class<?> type) {
        var supertypes = Stream.<Class<?>>concat(
                Stream.ofNullable(type.getSuperclass()).filter(each -> each != Object.class),
                Arrays.stream(type.getInterfaces()));
        return Stream.concat(Arrays.stream(type.getDeclaredMethods()), supertypes.flatMap(Reflection::methods));
    }

    /** Returns the string form of the result. */
    static String call(Method method, Object target, Object... arguments) throws ReflectiveOperationException {
        method.setAccessible(true);
        return String.valueOf(method.invoke(target, arguments));
    }

    /** Returns the arguments for an actor's constructor, whose parameters are all comparators. */
    static Object[] constructorArguments(Class<?> actor) {
        return Collections.nCopies(
                        actor.getConstructors()[0].getParameterCount(),
                        Comparator.comparing(Object::toString).reversed())
                .toArray();
    }
}
