package dev.casty.processor.read.source;

import com.palantir.javapoet.ClassName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.TypeElement;

/** The source of a class and its supertypes, as far as it is part of the compilation. */
public final class ClassSource {
    /** In the order of initialization, so superclasses come first. */
    private final List<SourceMember> members = new ArrayList<>();

    private final Set<String> classNames = new HashSet<>();

    /** {@code hierarchy} starts with the class itself. */
    public ClassSource(SourceFiles files, Iterable<TypeElement> hierarchy) {
        for (var each : hierarchy) {
            var names = ClassName.get(each).simpleNames();
            members.addAll(0, SourceMember.ofClass(Tokens.of(files.textOf(each)), names));
            classNames.add(names.getLast());
        }
    }

    /** Returns the declarations of instance fields, and the instance initializers. */
    public List<SourceMember> initializers() {
        return members(SourceMember.Kind.OTHER)
                .filter(each -> !each.hasKeyword("static"))
                .toList();
    }

    public List<SourceMember> constructors() {
        return members(SourceMember.Kind.METHOD).filter(this::isConstructor).toList();
    }

    /** Returns the member classes, including records, enums and interfaces. */
    public List<SourceMember> nestedTypes() {
        return members(SourceMember.Kind.TYPE).toList();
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
