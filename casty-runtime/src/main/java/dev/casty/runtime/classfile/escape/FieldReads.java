package dev.casty.runtime.classfile.escape;

import dev.casty.runtime.classfile.ClassFile;
import dev.casty.runtime.classfile.ClassFile.FieldRef;
import dev.casty.runtime.classfile.ClassFiles;
import dev.casty.runtime.classfile.Instruction;
import dev.casty.runtime.classfile.Method;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out from an actor's class files whether a handler, or any of the actor's code that it calls, reads a stored field. */
public final class FieldReads {
    private final ActorCode code;
    private final Set<String> storedFields;

    private FieldReads(ActorCode code, ClassFile stateType) {
        this.code = code;
        storedFields = stateType
                .accessedFields()
                .filter(this::isOfActor)
                .map(FieldRef::name)
                .collect(Collectors.toSet());
    }

    /**
     * Returns true if the code can't be analyzed, as in a native image.
     *
     * @param stateType the generated class that stores the fields, and therefore accesses each of them
     * @param handler the name of the handler's method; its overloads count too
     */
    public static boolean mayReadStoredField(Class<?> actor, Class<?> stateType, String handler) {
        try {
            var code = new ActorCode(new ClassFiles(actor), ClassFile.of(actor).orElseThrow());
            return new FieldReads(code, ClassFile.of(stateType).orElseThrow()).areReadBy(handler);
        } catch (RuntimeException _) {
            return true;
        }
    }

    private boolean areReadBy(String handler) {
        var start = code.methods()
                .filter(each -> each.member().name().equals(handler))
                .toList();
        var seen = new HashSet<>(start);
        var pending = new ArrayDeque<>(start);
        while (!pending.isEmpty()) {
            for (var each : code.files.bodyOf(pending.remove()).instructions().values()) {
                if (each instanceof Instruction.GetField(var field, boolean _) && isStored(field)) {
                    return true;
                }
                methodsCalledBy(each).filter(seen::add).forEach(pending::add);
            }
        }
        return start.isEmpty();
    }

    private Stream<Method> methodsCalledBy(Instruction instruction) {
        return switch (instruction) {
            case Instruction.Invoke call -> code.methods().filter(each -> each.matches(call.method()));
            case Instruction.Lambda lambda -> methodsCalledBy(lambda.body());
            default -> Stream.empty();
        };
    }

    private boolean isStored(FieldRef field) {
        return isOfActor(field) && storedFields.contains(field.name());
    }

    private boolean isOfActor(FieldRef field) {
        return code.isActorOrSuperclass(field.owner());
    }
}
