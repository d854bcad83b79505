package dev.casty.runtime.classfile.escape;

import dev.casty.runtime.classfile.ClassFile;
import dev.casty.runtime.classfile.ClassFile.FieldRef;
import dev.casty.runtime.classfile.ClassFile.MethodRef;
import dev.casty.runtime.classfile.ClassFiles;
import dev.casty.runtime.classfile.Descriptors;
import dev.casty.runtime.classfile.Instruction.Lambda;
import dev.casty.runtime.classfile.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The code that can access an actor's fields: its class and supertypes, and the classes that use one of those types and
 * that this code refers to in turn, such as behaviors and helpers. Any other class could get the actor only from this
 * code, which {@link Summary#leaksActor} reports.
 */
final class ActorCode {
    private static final Pattern CASTY_API = Pattern.compile("dev/casty/(spi/)?\\w+");

    final ClassFiles files;
    final String actor;

    private final Set<ClassFile> supertypes = new LinkedHashSet<>();
    private final Set<String> actorTypes = new HashSet<>();

    /** Found on first use, because most constructors don't need them. */
    private @Nullable List<ClassFile> classes;

    private @Nullable List<Lambda> lambdas;

    ActorCode(ClassFiles files, ClassFile actor) {
        this.files = files;
        this.actor = actor.name();
        addWithSupertypes(actor);
    }

    private void addWithSupertypes(ClassFile type) {
        if (!isCasty(type.name()) && supertypes.add(type)) {
            actorTypes.add(Descriptors.ofClass(type.name()));
            Stream.concat(type.superclass().stream(), type.interfaces())
                    .flatMap(each -> files.find(each).stream())
                    .forEach(this::addWithSupertypes);
        }
    }

    static boolean isCasty(String className) {
        return CASTY_API.matcher(className).matches();
    }

    /** Whether a descriptor names the actor's class, or one of the application's types that it extends. */
    boolean isActorType(String descriptor) {
        return actorTypes.contains(descriptor);
    }

    boolean isActorOrSuperclass(String className) {
        return files.hierarchyOf(actor).anyMatch(each -> each.name().equals(className));
    }

    boolean contains(ClassFile file) {
        return supertypes.contains(file) || (usesActor(file) && !isGenerated(file));
    }

    private boolean usesActor(ClassFile file) {
        var owners = Stream.concat(
                file.accessedFields().map(FieldRef::owner), file.calledMethods().map(MethodRef::owner));
        return owners.map(Descriptors::ofClass).anyMatch(this::isActorType)
                || file.texts().anyMatch(text -> actorTypes.stream().anyMatch(text::contains));
    }

    /** Generated code assigns fields only on behalf of the runtime. */
    private static boolean isGenerated(ClassFile file) {
        return file.superclass().filter(ActorCode::isCasty).isPresent();
    }

    /** Returns the methods that have code. */
    Stream<Method> methods() {
        if (classes == null) {
            classes = findClasses();
        }
        return classes.stream().flatMap(ClassFiles::methodsOf).filter(Method::hasCode);
    }

    private List<ClassFile> findClasses() {
        var found = new ArrayList<ClassFile>();
        var seen = new HashSet<>(supertypes);
        var pending = new ArrayDeque<>(supertypes);
        while (!pending.isEmpty()) {
            var file = pending.remove();
            found.add(file);
            file.referencedClasses()
                    .filter(each -> !isCasty(each))
                    .flatMap(each -> files.find(each).stream())
                    .filter(each -> seen.add(each) && contains(each))
                    .forEach(pending::add);
        }
        return found;
    }

    List<Lambda> lambdas() {
        if (lambdas == null) {
            lambdas = methods()
                    .flatMap(each -> files.bodyOf(each).instructions().values().stream())
                    .flatMap(each -> each instanceof Lambda lambda ? Stream.of(lambda) : Stream.empty())
                    .distinct()
                    .toList();
        }
        return lambdas;
    }
}
