package dev.casty.runtime.classfile;

import dev.casty.runtime.classfile.Instruction.Invoke;
import dev.casty.runtime.classfile.Instruction.Lambda;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the calls that a method makes, directly or through other methods. It doesn't look for overriding methods. */
public final class Callees {
    /** Bounds the time of one search. */
    private static final int MAX_METHODS = 200;

    private Callees() {}

    /**
     * Returns the calls that can be reached from the methods of a class with this name. Code that can't be read adds none.
     *
     * @param follows whether to read the called methods of a class
     */
    public static Set<Invoke> of(Class<?> type, String methodName, Predicate<ClassFile> follows) {
        var files = new ClassFiles(type);
        var calls = new HashSet<Invoke>();
        try {
            var pending = new ArrayDeque<Method>();
            files.find(type.getName().replace('.', '/')).stream()
                    .flatMap(ClassFiles::methodsOf)
                    .filter(each -> each.member().name().equals(methodName))
                    .forEach(pending::add);
            for (int read = 0; read < MAX_METHODS && !pending.isEmpty(); read++) {
                callsIn(pending.remove(), files)
                        .filter(calls::add)
                        .map(Invoke::method)
                        .flatMap(each -> files.resolve(each.owner(), each).stream())
                        .filter(each -> follows.test(each.owner()))
                        .forEach(pending::add);
            }
            return calls;
        } catch (UncheckedIOException | IllegalArgumentException unreadable) {
            return calls;
        }
    }

    private static Stream<Invoke> callsIn(Method method, ClassFiles files) {
        if (!method.hasCode()) {
            return Stream.empty();
        }
        return files.bodyOf(method).instructions().values().stream().flatMap(each -> switch (each) {
            case Invoke call -> Stream.of(call);
            case Lambda lambda -> Stream.of(lambda.body());
            default -> Stream.empty();
        });
    }
}
