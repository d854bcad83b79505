package dev.casty.processor.read.flow;

import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The code that the interpreter can look into: that of the actor, its nested classes and the records in its state. */
final class Routines {
    /** A method or a constructor. */
    record Routine(String name, List<String> parameters, Tokens body) {
        static Routine of(SourceMember method) {
            return new Routine(method.name(), method.parameters(), method.body());
        }
    }

    private final ClassSource source;
    private final List<Routine> methods;
    private final List<Routine> constructors;
    private final List<SourceMember> records;

    Routines(ClassSource source, Collection<String> fieldNames) {
        this.source = source;
        methods = source.methods(fieldNames).stream().map(Routine::of).toList();
        constructors = source.constructors().stream().map(Routine::of).toList();
        records = source.records().toList();
    }

    List<Routine> constructors() {
        return constructors;
    }

    List<Routine> methods(String name) {
        return methods.stream().filter(each -> each.name().equals(name)).toList();
    }

    List<Routine> staticMethods(String type, String name) {
        return type(type).stream()
                .flatMap(each -> each.members().stream())
                .filter(each -> each.isMethod() && each.name().equals(name))
                .filter(each -> each.hasKeyword("static"))
                .map(Routine::of)
                .toList();
    }

    List<SourceMember> records() {
        return records;
    }

    boolean isKnown(String type) {
        return type(type).isPresent();
    }

    boolean isInner(String type) {
        return type(type).filter(ClassSource::isInner).isPresent();
    }

    /** Returns whether a constructor is known to keep a copy of one of its arguments, instead of the argument. */
    boolean copies(String type, int argument, int arguments) {
        return constructors(type, arguments)
                .anyMatch(each -> isOnlyCopied(each.parameters().get(argument), each.body()));
    }

    /**
     * Returns what a constructor passes to {@code this(...)}, as code that returns it. Recovery doesn't run that
     * constructor.
     */
    List<Routine> delegations(String type, int arguments) {
        return constructors(type, arguments)
                .filter(each -> each.body().is(0, "this") && each.body().is(1, "("))
                .flatMap(each -> each.body().inside(1).splitAtCommas().stream()
                        .map(argument -> new Routine(type, each.parameters(), argument.prefixedWith("return"))))
                .toList();
    }

    private Stream<Routine> constructors(String name, int arguments) {
        return type(name).stream()
                .flatMap(type -> type.members().stream()
                        .filter(each -> each.name().equals(name) || each.isCompactConstructorOf(name))
                        .map(each -> new Routine(name, (each.isMethod() ? each : type).parameters(), each.body())))
                .filter(each -> each.parameters().size() == arguments);
    }

    private static boolean isOnlyCopied(String parameter, Tokens body) {
        return body.indexesOf(parameter).anyMatch(each -> isCopiedAt(body, each))
                && body.indexesOf(parameter).noneMatch(each -> body.is(each - 1, "=") && body.is(each + 1, ";"));
    }

    private static boolean isCopiedAt(Tokens body, int variable) {
        var callee = body.at(variable - 2);
        return (body.is(variable - 1, "(") && (Call.of(callee) == Call.COPY || Site.isJdkCollection(callee)))
                || (body.is(variable + 1, ".") && body.is(variable + 2, "clone", "stream"));
    }

    private Optional<SourceMember> type(String name) {
        return source.knownTypes().stream()
                .filter(each -> each.name().equals(name))
                .findFirst();
    }
}
