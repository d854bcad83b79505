package dev.casty.runtime.classfile.initial;

import dev.casty.runtime.classfile.ClassFile;
import dev.casty.runtime.classfile.ClassFile.FieldRef;
import dev.casty.runtime.classfile.ClassFile.Member;
import dev.casty.runtime.classfile.ClassFile.MethodRef;
import dev.casty.runtime.classfile.ClassFiles;
import dev.casty.runtime.classfile.Instruction.Dispatch;
import dev.casty.runtime.classfile.Instruction.Invoke;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The analysis of all constructors of one class, and of the code that they call. */
public final class Construction {
    /** Bounds the time of the analysis and the depth of its recursion. Further methods count as unknown. */
    private static final int MAX_ROUTINES = 200;

    private final Class<?> type;
    private final Map<String, String> implementations;
    private final ClassFiles files;
    private final Map<MethodRef, Routine> routines = new HashMap<>();
    private final Map<FieldRef, Value> fields = new HashMap<>();
    private final List<ClassFile> hierarchy;

    private Construction(Class<?> type, Map<String, String> implementations) {
        this.type = type;
        this.implementations = implementations;
        files = new ClassFiles(type, LibraryCalls::isLibrary);
        hierarchy = files.hierarchyOf(type.getName().replace('.', '/')).toList();
    }

    /**
     * Judges the instance fields that a class declares or inherits, by their names.
     *
     * @param implementations the class of the object that is injected for each type, by their internal names
     * @return empty if a class file is not available, as in a native image, or has an unknown format
     */
    public static Optional<Map<String, Variability>> analyze(Class<?> type, Map<String, String> implementations) {
        try {
            return new Construction(type, implementations).judgeFields();
        } catch (UncheckedIOException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    private Optional<Map<String, Variability>> judgeFields() {
        if (hierarchy.isEmpty() || !hierarchy.getLast().superclass().orElse("").equals("java/lang/Object")) {
            return Optional.empty();
        }
        var own = hierarchy.getFirst();
        own.methods().filter(each -> each.name().equals("<init>")).forEach(each -> routineOf(own, each));
        var judged = new HashMap<String, Variability>();
        for (var file : hierarchy) {
            file.instanceFields().forEach(each -> {
                var value = field(new FieldRef(file.name(), each.name(), each.descriptor()));
                judged.merge(each.name(), value.variability(), Variability::or);
            });
        }
        return Optional.of(judged);
    }

    boolean isOwn(FieldRef field) {
        return isOwn(field.owner());
    }

    private boolean isOwn(String className) {
        return hierarchy.stream().anyMatch(each -> each.name().equals(className));
    }

    /** Ignores the owner of another class's field, because a reference may name any class that inherits it. */
    Value field(FieldRef field) {
        var key = new FieldRef(isOwn(field) ? type.getName() : "", field.name(), field.descriptor());
        return fields.computeIfAbsent(key, _ -> new Value());
    }

    Routine routineFor(Invoke call, MethodRef caller) {
        var called = call.method();
        boolean isVirtual = call.dispatch() == Dispatch.VIRTUAL;
        boolean isOnActor = isVirtual && isOwn(called.owner());
        // Elsewhere the receiver may be another object of that type, such as the delegate of a decorator.
        var injected = isVirtual && isOwn(caller.owner()) ? implementations.get(called.owner()) : null;
        var owners = isOnActor
                ? hierarchy
                : files.hierarchyOf(Objects.requireNonNullElse(injected, called.owner()))
                        .toList();
        for (var owner : owners) {
            var member = owner.methods()
                    .filter(each -> each.name().equals(called.name())
                            && each.descriptor().equals(called.descriptor()))
                    .findAny();
            if (member.isPresent()) {
                boolean mayBeOverridden = isVirtual
                        && !isOnActor
                        && injected == null
                        && member.get().isOverridable()
                        && !owners.getFirst().isFinal();
                return mayBeOverridden ? opaque(called, Variability.UNKNOWN) : routineOf(owner, member.get());
            }
        }
        boolean isOfEnum = owners.stream().anyMatch(each -> each.superclass().equals(Optional.of("java/lang/Enum")));
        return opaque(called, isOfEnum ? LibraryCalls.of(inEnum(called)) : LibraryCalls.of(called));
    }

    private static MethodRef inEnum(MethodRef called) {
        return new MethodRef("java/lang/Enum", called.name(), called.descriptor());
    }

    private Routine routineOf(ClassFile owner, Member member) {
        var method = new MethodRef(owner.name(), member.name(), member.descriptor());
        var known = routines.get(method);
        if (known != null) {
            return known;
        }
        var body = routines.size() < MAX_ROUTINES ? owner.bodyOf(member).orElse(null) : null;
        if (body == null) {
            return opaque(method, Variability.UNKNOWN);
        }
        var routine = new Routine(this, method, member.isStatic());
        routines.put(method, routine);
        routine.analyze(body);
        return routine;
    }

    private Routine opaque(MethodRef method, Variability result) {
        var routine = new Routine(this, method, true);
        routine.result.raiseTo(result);
        return routine;
    }
}
