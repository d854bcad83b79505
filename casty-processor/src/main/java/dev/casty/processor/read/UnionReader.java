package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.SealedSupertype;
import dev.casty.processor.model.UnionModel;
import dev.casty.processor.model.UnionModel.ActorMember;
import dev.casty.processor.model.UnionModel.Circular;
import dev.casty.processor.model.UnionModel.InvalidMember;
import dev.casty.processor.model.UnionModel.Member;
import dev.casty.processor.model.UnionModel.NestedUnion;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.GeneratedNames;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.ShadowedNames;
import dev.casty.processor.read.handler.MessageCollector;
import dev.casty.processor.read.type.TypeReader;
import dev.casty.processor.read.type.TypeUse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/** Reads a {@code @Union} type and its member actors, which may come from an earlier compilation. */
public final class UnionReader {
    private final Compilation compilation;
    private final TypeElement union;
    private final Set<ClassName> enclosingUnions;
    private final TypeReader types;
    private final Set<String> warnings = new TreeSet<>();

    private UnionReader(Compilation compilation, TypeElement union, Set<ClassName> enclosingUnions) {
        this.compilation = compilation;
        this.union = union;
        this.enclosingUnions = new HashSet<>(enclosingUnions);
        this.enclosingUnions.add(ClassName.get(union));
        this.types = new TypeReader(compilation, union);
    }

    /** Reads the union as the compiler sees it in the current round. */
    public static UnionModel read(Compilation compilation, TypeElement union) {
        return new UnionReader(compilation, union, Set.of()).read();
    }

    private UnionModel read() {
        var annotation = Annotations.find(union, KnownTypes.UNION).orElseThrow();
        types.markUnresolvedUnless(Annotations.value(annotation, "value").isPresent());
        var members = new ArrayList<Member>();
        for (var value : Annotations.values(annotation, "value")) {
            members.addAll(member(annotation, value));
        }
        var spanning = spanning(members.stream().flatMap(Member::actors).toList());
        warnings.addAll(types.warnings());
        return new UnionModel(
                types.declaration(union),
                compilation.generatedName(union, GeneratedNames.Role.REF),
                members,
                spanning,
                types.isResolved(),
                ShadowedNames.in(compilation.elements(), union),
                warnings,
                Origin.of(union, annotation));
    }

    private List<SealedSupertype> spanning(List<ActorModel> actors) {
        var messages = new MessageCollector(types);
        actors.stream()
                .flatMap(each -> each.protocol().messages().stream())
                .filter(each -> each.operation() == null)
                .flatMap(each -> compilation.find(each.name().canonicalName()).stream())
                .forEach(each -> messages.add(each, Origin.of(union)));
        return messages.supertypes().stream()
                .filter(type ->
                        actors.stream().noneMatch(each -> each.protocol().contains(type.name())))
                .toList();
    }

    /** Returns the member, or nothing if the code is erroneous. */
    private List<Member> member(AnnotationMirror annotation, AnnotationValue value) {
        var origin = Origin.of(union, annotation, value);
        if (!(value.getValue() instanceof TypeMirror type)) {
            types.markUnresolved();
            return List.of();
        }
        var use = types.read(type, union);
        return use.resolved()
                ? List.of(compilation
                        .classOf(type)
                        .map(each -> member(each, use, origin))
                        .orElseGet(() -> new InvalidMember(use.name(), origin)))
                : List.of();
    }

    private Member member(TypeElement type, TypeUse use, Origin origin) {
        if (ActorReader.isActor(type)) {
            return actor(type, origin);
        }
        if (!Annotations.has(type, KnownTypes.UNION)) {
            return new InvalidMember(use.name(), origin);
        }
        return enclosingUnions.contains(ClassName.get(type)) ? new Circular(use.name(), origin) : union(type, origin);
    }

    private Member actor(TypeElement type, Origin origin) {
        var actor = ActorReader.read(compilation, type);
        types.markUnresolvedUnless(actor.resolved());
        warnings.addAll(actor.warnings());
        return new ActorMember(actor, origin);
    }

    private Member union(TypeElement type, Origin origin) {
        var nested = new UnionReader(compilation, type, enclosingUnions).read();
        types.markUnresolvedUnless(nested.resolved());
        warnings.addAll(nested.warnings());
        return new NestedUnion(nested, origin);
    }
}
