package dev.casty.runtime.durable.transaction;

import dev.casty.runtime.classfile.Callees;
import dev.casty.runtime.classfile.ClassFile;
import dev.casty.runtime.classfile.ClassFile.MethodRef;
import dev.casty.runtime.classfile.Instruction.Dispatch;
import dev.casty.runtime.classfile.Instruction.Invoke;
import dev.casty.spi.GeneratedRef;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out from the bytecode which classes of actors a start hook may wait for. Thread-safe. */
final class StartAsks {
    private static final Pattern FRAMEWORK = Pattern.compile("dev/casty/((spi|runtime|cluster)/.*|\\w+)");

    /** The methods of a ref that never wait for its actor. */
    private static final Set<String> NON_BLOCKING = Set.of("send", "path", "equals", "hashCode", "toString");

    /** For each generated actor type, the internal names of the classes whose instances its start hook calls. */
    private static final ClassValue<Set<String>> CALLED = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> actorType) {
            return Callees.of(actorType, "start", StartAsks::isApplicationCode).stream()
                    .filter(each -> each.dispatch() == Dispatch.VIRTUAL)
                    .map(Invoke::method)
                    .filter(each -> !NON_BLOCKING.contains(each.name()))
                    .map(MethodRef::owner)
                    .collect(Collectors.toUnmodifiableSet());
        }
    };

    private StartAsks() {}

    /**
     * Returns whether the start hook of an actor asks any actor of the receiver's class. Its own class doesn't count, because an account
     * that asks the bank's account would then be created by every transfer that looks for it.
     */
    static boolean mayAsk(GeneratedRef actor, GeneratedRef receiver) {
        var type = actor.actorType();
        return type.hasStartHook()
                && actor.getClass() != receiver.getClass()
                && CALLED.get(type.getClass())
                        .contains(receiver.getClass().getName().replace('.', '/'));
    }

    /** Generated classes extend those of the framework. */
    private static boolean isApplicationCode(ClassFile file) {
        return Stream.concat(Stream.of(file.name()), file.superclass().stream())
                .noneMatch(FRAMEWORK.asMatchPredicate());
    }
}
