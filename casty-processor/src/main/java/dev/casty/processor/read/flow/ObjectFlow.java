package dev.casty.processor.read.flow;

import dev.casty.processor.read.flow.Routines.Routine;
import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.SourceMember;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The effect of an actor's code on its fields. */
public final class ObjectFlow {
    private static final List<String> ENTRY_POINTS =
            List.of("On", "OnResult", "OnChildFailure", "OnStart", "PostRestart");

    /** The number of paths through a method is exponential, so only a sample is followed. Its seeds are fixed. */
    private static final int PATHS = 32;

    private final ClassSource source;
    private final Collection<String> fieldNames;
    private final Routines routines;
    private final Fields construction;
    private final List<Routine> entryPoints;
    private final List<Fields> handlers;

    public ObjectFlow(ClassSource source, Collection<String> fieldNames) {
        this.source = source;
        this.fieldNames = fieldNames;
        routines = new Routines(source, fieldNames);
        var methods = source.methods(fieldNames);
        entryPoints = methods.stream()
                .filter(each -> isEntryPoint(each, methods))
                .map(Routine::of)
                .toList();
        construction = construct(null);
        handlers = entryPoints.stream().map(each -> run(each, null)).toList();
    }

    private boolean isEntryPoint(SourceMember method, List<SourceMember> methods) {
        return ENTRY_POINTS.stream().anyMatch(method::hasAnnotation)
                || Stream.of(methods, source.constructors(), source.initializers())
                        .flatMap(List::stream)
                        .filter(each -> !each.name().equals(method.name()))
                        .noneMatch(each -> each.calls(method.name()));
    }

    private Fields construct(@Nullable RandomGenerator path) {
        var fields = new Fields(fieldNames, "", path != null);
        new Interpreter(routines, fields, path).construct(source.initializers());
        return fields;
    }

    private Fields run(Routine method, @Nullable RandomGenerator path) {
        var fields = new Fields(fieldNames, method.name(), true);
        new Interpreter(routines, fields, path).invoke(method, List.of());
        return fields;
    }

    /** Returns the effect of all branches of the initializers and constructors. */
    public Fields construction() {
        return construction;
    }

    /**
     * Returns the effect of all branches of each handler and hook, and of any method that the actor doesn't call
     * itself.
     */
    public List<Fields> handlers() {
        return handlers;
    }

    /** Runs the same code again, once for each of several paths through its branches. */
    public Stream<Fields> paths(Fields allBranches) {
        int handler = handlers.indexOf(allBranches);
        return IntStream.range(0, PATHS)
                .mapToObj(SplittableRandom::new)
                .map(path -> handler < 0 ? construct(path) : run(entryPoints.get(handler), path));
    }
}
