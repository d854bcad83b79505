package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ViewModel;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.handler.MethodReader;
import dev.casty.processor.read.type.TypeReader;
import dev.casty.processor.read.type.TypeTableReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;

/** Reads the {@code @View} methods of an actor. */
record ViewReader(Compilation compilation, TypeReader types, MethodReader methods) {
    static final ClassName VIEW = KnownTypes.annotation("View");
    private static final ClassName INDEXED = KnownTypes.annotation("Indexed");

    List<ViewModel> read(TypeElement actor, List<Members.Member> members) {
        return Members.annotated(members, VIEW)
                .map(each -> read(each, ViewChecksum.of(compilation, actor)))
                .toList();
    }

    private ViewModel read(Members.Member member, String checksum) {
        var returned = methods.typeOf(member.method()).getReturnType();
        var wrapped = compilation.argument(returned, ClassName.get(Optional.class));
        var row = compilation
                .classOf(wrapped.orElse(returned))
                .filter(each ->
                        each.getTypeParameters().isEmpty() && !components(each).isEmpty());
        var annotation = member.find(VIEW);
        var unaffectedBy = annotation.stream()
                .flatMap(each -> Annotations.values(each, "unaffectedBy", Integer.class))
                .toList();
        return new ViewModel(
                methods.read(member.method(), erased -> Parameter.Role.ARGUMENT),
                annotation.flatMap(each -> Annotations.number(each, "version")).orElse(1),
                unaffectedBy,
                row.map(ClassName::get).orElse(null),
                row.map(Declarations::effectiveVisibility).orElse(Visibility.PUBLIC),
                wrapped.isPresent(),
                row.map(this::columns).orElse(List.of()),
                checksum);
    }

    /** Returns the fields that the row's constructor sets, in its order. A Kotlin data class has a component method for each. */
    private static List<VariableElement> components(TypeElement row) {
        var fields = Declarations.instanceFields(row).toList();
        boolean isDataClass = KotlinClass.isKotlin(row)
                && ElementFilter.methodsIn(row.getEnclosedElements()).stream()
                        .anyMatch(each -> each.getSimpleName().contentEquals("component" + fields.size()));
        return row.getKind() == ElementKind.RECORD || isDataClass ? fields : List.of();
    }

    private List<ViewModel.Column> columns(TypeElement row) {
        var columns = new ArrayList<ViewModel.Column>();
        for (var field : components(row)) {
            var name = field.getSimpleName().toString();
            var type = compilation.classOf(field.asType());
            columns.add(new ViewModel.Column(
                    name,
                    StableNames.of(field),
                    row.getKind() == ElementKind.RECORD ? name : "component" + (columns.size() + 1),
                    types.read(field.asType(), field).name(),
                    type.filter(each -> each.getKind() == ElementKind.ENUM)
                            .map(TypeTableReader::constants)
                            .orElse(null),
                    Annotations.has(field, INDEXED),
                    Stream.concat(Stream.of(field, row), type.stream())
                            .anyMatch(each -> Annotations.has(each, KnownTypes.SENSITIVE)),
                    types.origin(field)));
        }
        return columns;
    }
}
