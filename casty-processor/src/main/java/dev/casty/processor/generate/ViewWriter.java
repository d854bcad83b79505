package dev.casty.processor.generate;

import static dev.casty.processor.generate.output.CodeLists.commaSeparated;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.EnumNames;
import dev.casty.processor.generate.output.MethodModifiers;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.KeyModel;
import dev.casty.processor.model.ViewModel;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;
import javax.lang.model.element.Modifier;

/** Generates the descriptor of a {@code @View}, and the query class in the actor's ref. */
final class ViewWriter {
    private static final ClassName VIEW_TYPE = ClassName.get("dev.casty.spi", "ViewType");
    private static final ClassName COLUMN = VIEW_TYPE.peerClass("ViewColumn");
    private static final ClassName QUERY = VIEW_TYPE.peerClass("ViewQuery");
    private static final ClassName SELECTION = VIEW_TYPE.peerClass("ViewSelection");
    private static final ClassName OPERATOR = SELECTION.nestedClass("Operator");
    private static final ClassName SYSTEM = ClassName.get("dev.casty", "ActorSystem");

    /** A range filter, with the ends of its method's name for other values and for times. */
    private record Range(String operator, String suffix, String temporalSuffix) {}

    private static final List<Range> RANGES = List.of(
            new Range("GREATER", "GreaterThan", "After"),
            new Range("AT_LEAST", "AtLeast", "OnOrAfter"),
            new Range("LESS", "LessThan", "Before"),
            new Range("AT_MOST", "AtMost", "OnOrBefore"));

    private final ActorModel actor;
    private final ViewModel view;
    private final ClassName row;
    private final ClassName query;

    private ViewWriter(ActorModel actor, ViewModel view) {
        this.actor = actor;
        this.view = view;
        row = Objects.requireNonNull(view.row(), "row");
        query = actor.refClass().nestedClass("Query");
    }

    static void addDescriptor(ActorModel actor, TypeSpec.Builder dispatch) {
        actor.views().forEach(each -> new ViewWriter(actor, each).addDescriptor(dispatch));
    }

    static void addToRef(ActorModel actor, TypeSpec.Builder ref) {
        actor.views().forEach(each -> new ViewWriter(actor, each).addQuery(ref));
    }

    // final ViewType<Customer, Row> view = new ViewType<Customer, Row>("customer", 1, ViewColumn.of(...)) { ... };
    private void addDescriptor(TypeSpec.Builder dispatch) {
        var type = ParameterizedTypeName.get(VIEW_TYPE, actor.name(), row);
        var columns = view.columns().stream().map(ViewWriter::column).collect(CodeBlock.joining(",\n"));
        var descriptor = TypeSpec.anonymousClassBuilder(
                        "$S, $L,\n$L", ((KeyModel.Keyed) actor.key()).prefix().value(), view.version(), columns)
                .superclass(type)
                .addMethod(SourceFile.overriding("rowOf", row)
                        .addParameter(actor.name(), "actor")
                        .addException(Exception.class)
                        .addStatement(
                                "return actor.$L()$L", view.method().name(), view.isOptional() ? ".orElse(null)" : "")
                        .build())
                .addMethod(SourceFile.overriding("split", ArrayTypeName.of(Object.class))
                        .addParameter(row, "row")
                        .addStatement(
                                "return new $T[] {$L}",
                                Object.class,
                                commaSeparated(view.columns(), each -> CodeBlock.of("row.$L()", each.accessor())))
                        .build())
                .addMethod(SourceFile.overriding("join", row)
                        .addParameter(ArrayTypeName.of(Object.class), "components")
                        .addStatement(
                                "return new $T($L)",
                                row,
                                IntStream.range(0, view.columns().size())
                                        .mapToObj(at -> CodeBlock.of(
                                                "($T) components[$L]",
                                                view.columns().get(at).type().box(),
                                                at))
                                        .collect(CodeBlock.joining(", ")))
                        .build());
        if (!view.unaffectedBy().isEmpty()) {
            descriptor.addMethod(isUnaffectedBy());
        }
        dispatch.addField(FieldSpec.builder(type, "view", Modifier.FINAL)
                .initializer("$L", descriptor.build())
                .build());
    }

    // public boolean isUnaffectedBy(int stateVersion) { return stateVersion == 2 || stateVersion == 4; }
    private MethodSpec isUnaffectedBy() {
        return SourceFile.overriding("isUnaffectedBy", TypeName.BOOLEAN)
                .addParameter(TypeName.INT, "stateVersion")
                .addStatement(
                        "return $L",
                        view.unaffectedBy().stream()
                                .map(each -> CodeBlock.of("stateVersion == $L", each))
                                .collect(CodeBlock.joining(" || ")))
                .build();
    }

    private static CodeBlock column(ViewModel.Column column) {
        var constants = column.constants();
        return constants == null
                ? CodeBlock.of(
                        "$T.of($S, $T.class, $L)",
                        COLUMN,
                        column.stableName(),
                        column.type().box(),
                        column.isIndexed())
                : CodeBlock.of(
                        "$T.ofEnum($S, $T.values(), $L,$W$L)",
                        COLUMN,
                        column.stableName(),
                        column.type(),
                        column.isIndexed(),
                        EnumNames.of(CodeBlock.of("$T", column.type()), constants));
    }

    // static Query view(ActorSystem system) { return new Query(system); }
    // static final class Query extends ViewQuery<CustomerRef, Row> { ... }
    private void addQuery(TypeSpec.Builder ref) {
        var modifiers = MethodModifiers.factory(
                actor.declaration().effectiveVisibility().narrower(view.rowVisibility()));
        ref.addMethod(MethodSpec.methodBuilder("view")
                .addJavadoc("Returns the query for all rows of this class's view. Does not block.\n")
                .addModifiers(modifiers)
                .addParameter(SYSTEM, "system")
                .returns(query)
                .addStatement("return new $T(system)", query)
                .build());
        var type = TypeSpec.classBuilder(query)
                .addJavadoc("A query on the rows of {@link $T}, with filters for its indexed columns.\n", row)
                .addModifiers(modifiers.toArray(Modifier[]::new))
                .addModifiers(Modifier.FINAL)
                .superclass(ParameterizedTypeName.get(QUERY, actor.refClass(), row))
                .addMethod(MethodSpec.constructorBuilder()
                        .addModifiers(Modifier.PRIVATE)
                        .addParameter(SYSTEM, "system")
                        .addStatement("super(system, $1T.TYPE.key(), $1T.TYPE.view)", actor.dispatchClass())
                        .build())
                .addMethod(MethodSpec.constructorBuilder()
                        .addModifiers(Modifier.PRIVATE)
                        .addParameter(query, "base")
                        .addParameter(SELECTION, "selection")
                        .addStatement("super(base, selection)")
                        .build());
        for (int number = 0; number < view.columns().size(); number++) {
            if (view.columns().get(number).isIndexed()) {
                addFilters(view.columns().get(number), number, type);
            }
        }
        ref.addType(type.build());
    }

    // public Query city(String value) { return new Query(this, withValue(0, value)); }
    private void addFilters(ViewModel.Column column, int number, TypeSpec.Builder type) {
        var name = column.name();
        var selects = "Selects the rows whose " + name + " is";
        var value = ParameterSpec.builder(column.type(), "value").build();
        var collection = ParameterizedTypeName.get(
                ClassName.get(Collection.class), column.type().box());
        type.addMethod(refinement(
                name,
                selects + " this value" + (column.type().isPrimitive() ? "" : ", which may be null"),
                CodeBlock.of("withValue($L, value)", number),
                value));
        type.addMethod(refinement(
                name + "In",
                selects + " one of up to 1,000 values",
                CodeBlock.of("withFilter($L, $T.IN, values)", number, OPERATOR),
                ParameterSpec.builder(collection, "values").build()));
        for (var range : column.hasRanges() ? RANGES : List.<Range>of()) {
            var suffix = column.isTemporal() ? range.temporalSuffix() : range.suffix();
            var words = suffix.replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT);
            var filter =
                    CodeBlock.of("withFilter($L, $T.$L, $T.of(value))", number, OPERATOR, range.operator(), List.class);
            type.addMethod(refinement(name + suffix, selects + words + " this value", filter, value));
        }
        var order = "orderBy" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
        type.addMethod(refinement(
                order, "Sorts by " + name + " instead, with nulls last", CodeBlock.of("withOrder($L, false)", number)));
        type.addMethod(refinement(
                order + "Descending",
                "Sorts by " + name + " in reverse instead, with nulls first",
                CodeBlock.of("withOrder($L, true)", number)));
    }

    private MethodSpec refinement(String name, String summary, CodeBlock selection, ParameterSpec... parameters) {
        return MethodSpec.methodBuilder(name)
                .addJavadoc("$L.\n", summary)
                .addModifiers(Modifier.PUBLIC)
                .returns(query)
                .addParameters(List.of(parameters))
                .addStatement("return new $T(this, $L)", query, selection)
                .build();
    }
}
