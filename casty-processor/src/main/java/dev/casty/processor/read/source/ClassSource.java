package dev.casty.processor.read.source;

import com.palantir.javapoet.ClassName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.TypeElement;

/** The source of a class and its supertypes, as far as it is part of the compilation. */
public final class ClassSource {
    /** In the order of initialization, so superclasses come first. */
    private final List<SourceMember> members = new ArrayList<>();

    private final Set<String> classNames = new HashSet<>();

    private final List<SourceMember> knownTypes = new ArrayList<>();

    /** {@code hierarchy} starts with the class itself, and {@code used} are other classes whose code is of interest. */
    public ClassSource(SourceFiles files, Iterable<TypeElement> hierarchy, List<TypeElement> used) {
        this(files, files::tokensOf, hierarchy, used);
    }

    /** {@code tokensOf} returns the tokens of the file of a class in the hierarchy. */
    public ClassSource(
            SourceFiles files,
            Function<TypeElement, Tokens> tokensOf,
            Iterable<TypeElement> hierarchy,
            List<TypeElement> used) {
        for (var each : hierarchy) {
            var names = ClassName.get(each).simpleNames();
            members.addAll(0, SourceMember.ofClass(tokensOf.apply(each), names));
            classNames.add(names.getLast());
        }
        knownTypes.addAll(nestedTypes());
        for (var each : used) {
            var names = ClassName.get(each).simpleNames();
            SourceMember.ofClass(files.tokensOf(each), names.subList(0, names.size() - 1)).stream()
                    .filter(member -> member.kind() == SourceMember.Kind.TYPE
                            && member.name().equals(names.getLast()))
                    .forEach(knownTypes::add);
        }
    }

    /** Returns the declarations of instance fields, and the instance initializers. */
    public List<SourceMember> initializers() {
        return members(SourceMember.Kind.OTHER)
                .filter(each -> !each.hasKeyword("static"))
                .toList();
    }

    /** Returns the declarations of static fields, and the static initializers. */
    public List<SourceMember> statics() {
        return members(SourceMember.Kind.OTHER)
                .filter(each -> each.hasKeyword("static"))
                .toList();
    }

    public List<SourceMember> constructors() {
        return members(SourceMember.Kind.METHOD).filter(this::isConstructor).toList();
    }

    /** Returns the code that runs when an instance is created: the initializers, then the constructors. */
    public Stream<SourceMember> construction() {
        return Stream.concat(initializers().stream(), constructors().stream());
    }

    /** Returns the member classes, including records, enums and interfaces. */
    public List<SourceMember> nestedTypes() {
        return members(SourceMember.Kind.TYPE).toList();
    }

    /** Returns the member classes, followed by the other classes that were asked for. */
    public List<SourceMember> knownTypes() {
        return Collections.unmodifiableList(knownTypes);
    }

    /** Returns the known types that are records. */
    public Stream<SourceMember> records() {
        return knownTypes.stream().filter(each -> each.hasKeyword("record"));
    }

    /** Returns the methods of the classes, and the methods and constructors of their nested types. */
    public Stream<SourceMember> methodsWithNested() {
        var nested = nestedTypes().stream().flatMap(each -> each.members().stream());
        return Stream.concat(methods(List.of()).stream(), nested.filter(SourceMember::isMethod));
    }

    /** Returns the methods that see these fields. That includes the methods of inner classes that don't hide them. */
    public List<SourceMember> methods(Collection<String> fields) {
        return methods(members, fields).filter(each -> !isConstructor(each)).toList();
    }

    private static Stream<SourceMember> methods(List<SourceMember> members, Collection<String> fields) {
        return members.stream().flatMap(each -> switch (each.kind()) {
            case METHOD -> Stream.of(each);
            case TYPE -> isInner(each) && !hides(each, fields) ? methods(each.members(), fields) : Stream.empty();
            case OTHER -> Stream.empty();
        });
    }

    /** Returns the methods that have one of the annotations, and those that they call. */
    public static List<SourceMember> calledFrom(List<SourceMember> methods, List<String> annotations) {
        var roots = methods.stream()
                .filter(each -> annotations.stream().anyMatch(each::hasAnnotation))
                .map(SourceMember::name)
                .collect(Collectors.toSet());
        var reached = new ArrayList<SourceMember>();
        var remaining = new ArrayList<SourceMember>();
        methods.forEach(each -> (roots.contains(each.name()) ? reached : remaining).add(each));
        for (int i = 0; i < reached.size(); i++) {
            var caller = reached.get(i);
            remaining.removeIf(each -> caller.calls(each.name()) && reached.add(each));
        }
        return reached;
    }

    /** Returns whether the instances of a nested type refer to the enclosing instance. */
    public static boolean isInner(SourceMember nested) {
        return nested.hasKeyword("class") && !nested.hasKeyword("static");
    }

    private static boolean hides(SourceMember nested, Collection<String> fields) {
        return nested.members().stream()
                .filter(each -> each.kind() == SourceMember.Kind.OTHER)
                .anyMatch(each -> fields.stream().anyMatch(name -> FieldUses.isDeclaredIn(name, each.tokens())));
    }

    private Stream<SourceMember> members(SourceMember.Kind kind) {
        return members.stream().filter(each -> each.kind() == kind);
    }

    private boolean isConstructor(SourceMember method) {
        return classNames.contains(method.name());
    }
}
