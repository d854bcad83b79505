package dev.casty.processor.read.saga;

import dev.casty.processor.read.call.OperationCalls;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.NameScope;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import dev.casty.processor.read.type.TypeReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import javax.lang.model.element.TypeElement;

/** The source of the methods of a saga, or of a class that it uses. There is none for a Kotlin class, whose stub has no bodies. */
public final class SagaSource {
    private final List<SourceMember> methods;
    private final NameScope scope;

    private SagaSource(Compilation compilation, TypeElement saga, Function<TypeElement, Tokens> tokensOf) {
        var readable = TypeHierarchy.of(saga).classes().stream()
                .filter(each -> !KotlinClass.isKotlin(each))
                .toList();
        methods = new ClassSource(compilation.names().sourceFiles(), tokensOf, readable, List.of()).methods(List.of());
        scope = new NameScope(compilation, saga);
    }

    /** Reads a saga, with its calls of operations as messages. A call that may be one counts, since it may be an ask. */
    public static SagaSource of(Compilation compilation, TypeElement saga, TypeReader types) {
        return new SagaSource(compilation, saga, each -> {
            var calls = OperationCalls.possible(compilation, each);
            // The effects of a step depend on the records of its messages.
            types.markUnresolvedUnless(!calls.awaitRecords());
            return calls.asMessages();
        });
    }

    /** Reads a service or an actor that a saga uses. */
    static SagaSource ofPeer(Compilation compilation, TypeElement type) {
        return new SagaSource(compilation, type, compilation.names().sourceFiles()::tokensOf);
    }

    /** Returns whether the name at an index is qualified by {@code this} or {@code super}. */
    static boolean isOwnMember(Tokens code, int name) {
        return code.is(name - 2, "this", "super");
    }

    NameScope scope() {
        return scope;
    }

    List<SourceMember> methods() {
        return methods;
    }

    List<SourceMember> named(String name) {
        return methods.stream().filter(each -> each.name().equals(name)).toList();
    }

    boolean hasMethod(String name) {
        return !named(name).isEmpty();
    }

    /** Returns a method's source, followed by that of every method of the class that it may call. */
    List<SourceMember> calledFrom(String method) {
        return calledFrom(named(method));
    }

    List<SourceMember> calledFrom(List<SourceMember> roots) {
        var reached = new ArrayList<>(roots);
        for (int at = 0; at < reached.size(); at++) {
            var body = reached.get(at).body();
            reached.addAll(methods.stream()
                    .filter(each -> calls(body, each.name()) && !reached.contains(each))
                    .toList());
        }
        return reached;
    }

    private static boolean calls(Tokens body, String method) {
        return body.indexesOf(method).anyMatch(at -> isOwnCall(body, at));
    }

    /** Returns whether the name at an index may invoke a method of the class. */
    static boolean isOwnCall(Tokens code, int name) {
        return code.is(name - 1, ".", "::") ? isOwnMember(code, name) : code.is(name + 1, "(");
    }
}
