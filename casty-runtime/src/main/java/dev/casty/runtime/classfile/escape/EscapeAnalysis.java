package dev.casty.runtime.classfile.escape;

import dev.casty.runtime.classfile.ClassFiles;
import dev.casty.runtime.classfile.Method;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out from an actor's class files whether a field has its collection to itself.
 *
 * <p>That is the case if every collection that the code assigns to the field is new or unmodifiable, and if no other
 * reference to it outlives the constructor or handler that assigned it. Later handlers don't matter, because by then the
 * runtime has put a wrapper into the field. For example, this keeps the new list private, and sends the wrapper:
 *
 * <pre>{@code
 * var full = batch;
 * batch = new ArrayList<>();
 * writer.send(new Write(full));
 * }</pre>
 *
 * <p>Class files are read instead of source text because they exist for Kotlin and for a superclass from another module,
 * and because every build produces equivalent ones. The methods of this class throw a {@link RuntimeException} if
 * the code can't be analyzed. Not thread-safe.
 */
public final class EscapeAnalysis {
    private final ActorCode code;

    private EscapeAnalysis(ActorCode code) {
        this.code = code;
    }

    /**
     * Returns empty if the actor has no class file, as in a native image.
     *
     * @param origin a class that has the actor's class file among its resources
     * @param actor the internal name of the actor's class
     */
    public static Optional<EscapeAnalysis> of(Class<?> origin, String actor) {
        var files = new ClassFiles(origin);
        return files.find(actor).map(file -> new EscapeAnalysis(new ActorCode(files, file)));
    }

    /** Whether nothing else can reach the collection that a constructor leaves in a field. */
    public boolean isPrivateAfterConstructor(String field) {
        var effects = new Summaries(code, field).ofEntryPoints(constructors());
        return !effects.assignsShared() && !effects.leaksActor();
    }

    /** Whether a constructor creates a field's collection and may share it, and no other code ever replaces it. */
    public boolean isSharedForLife(String field) {
        var summaries = new Summaries(code, field);
        return summaries.ofEntryPoints(constructors()).sharesOnlyNew()
                && summaries.ofEntryPoints(handlers()).assigned().isEmpty();
    }

    /** Whether nothing else can reach a collection that a handler, a hook or a callback has assigned to a field. */
    public boolean isPrivateAfterHandler(String field) {
        return isPrivateAfter(_ -> true, field);
    }

    /** Like {@link #isPrivateAfterHandler}, for the methods that can take an instance of a class. */
    public boolean isPrivateAfterHandlerOf(Class<?> message, String field) {
        var types = supertypesOf(message).map(Class::descriptorString).collect(Collectors.toSet());
        return isPrivateAfter(each -> each.operandTypes().stream().anyMatch(types::contains), field);
    }

    private static Stream<Class<?>> supertypesOf(Class<?> type) {
        var direct = Stream.concat(Stream.<Class<?>>ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), direct.flatMap(EscapeAnalysis::supertypesOf));
    }

    private boolean isPrivateAfter(Predicate<Method> mayHaveRun, String field) {
        var summaries = new Summaries(code, field);
        var handlers = handlers();
        var effects =
                summaries.ofEntryPoints(handlers.stream().filter(mayHaveRun).toList());
        // Without any such assignment, a replaced collection is the work of code that the analysis hasn't found.
        return !effects.assigned().isEmpty()
                && !effects.assignsShared()
                && !summaries.ofEntryPoints(handlers).leaksActor()
                && !summaries.ofEntryPoints(constructors()).leaksActor();
    }

    private List<Method> handlers() {
        return code.methods().filter(Predicate.not(this::constructsActor)).toList();
    }

    private List<Method> constructors() {
        return code.files.find(code.actor).stream()
                .flatMap(ClassFiles::methodsOf)
                .filter(this::constructsActor)
                .toList();
    }

    private boolean constructsActor(Method method) {
        return method.ref().isConstructor()
                && code.isActorOrSuperclass(method.owner().name());
    }
}
