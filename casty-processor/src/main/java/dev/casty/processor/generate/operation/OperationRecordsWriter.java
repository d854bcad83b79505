package dev.casty.processor.generate.operation;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.operation.Operation;
import java.util.Set;
import java.util.TreeSet;
import javax.lang.model.element.Modifier;

/** Generates the sealed interface with a record for each operation of an actor. */
public final class OperationRecordsWriter {
    private static final ClassName OPERATION = ClassName.get("dev.casty.spi", "Operation");
    private static final ClassName STABLE_NAME = ClassName.get("dev.casty.annotation", "StableName");

    private OperationRecordsWriter() {}

    // @Generated("dev.casty.processor")
    // sealed interface CartOp extends Operation<Cart> {
    public static GeneratedFile write(ActorModel actor) {
        var operations = actor.operations();
        var file = new SourceFile(actor.declaration(), actor.javaLangNames(), warnings(actor));
        var type = file.visibleInterfaceBuilder(operations.type().name())
                .addJavadoc(
                        "The operations of {@link $T} as messages, for timers, reminders, calls and fakes.\n",
                        actor.name())
                .addModifiers(Modifier.SEALED)
                .addSuperinterface(ParameterizedTypeName.get(OPERATION, actor.name()));
        // Without a permits clause, ECJ would list the records in an order of its own.
        operations.operations().forEach(each -> type.addType(record(each)).addPermittedSubclass(each.record()));
        return file.build(type);
    }

    /** A record in a public interface is public, even if the type of one of its components is not. */
    private static Set<String> warnings(ActorModel actor) {
        var warnings = new TreeSet<>(actor.warnings());
        if (actor.declaration().effectiveVisibility() == Visibility.PUBLIC
                && actor.operations().operations().stream()
                        .anyMatch(each -> each.argumentVisibility() != Visibility.PUBLIC)) {
            warnings.add("exports");
        }
        return warnings;
    }

    // @StableName("shop.Cart$Add")
    // record Add(String article, String card) implements CartOp {
    private static TypeSpec record(Operation operation) {
        var constructor = MethodSpec.constructorBuilder();
        operation.components().forEach(each -> constructor.addParameter(each.type(), each.name()));
        return TypeSpec.recordBuilder(operation.record())
                .addJavadoc("A call of {@link $T#$L}.\n", operation.holder(), operation.name())
                .addAnnotation(AnnotationSpec.builder(STABLE_NAME)
                        .addMember("value", "$S", operation.stableName())
                        .build())
                .addAnnotations(operation.annotations().stream()
                        .filter(each -> !each.type().equals(STABLE_NAME))
                        .toList())
                .addModifiers(Modifier.PUBLIC, Modifier.STATIC)
                .recordConstructor(constructor.build())
                .addSuperinterface(operation.record().topLevelClassName())
                .addMethod(name(operation))
                .addMethod(describe(operation))
                .build();
    }

    // @Override
    // public String name(boolean qualified) {
    //     return qualified ? "shop.Cart.add" : "Cart.add";
    // }
    private static MethodSpec name(Operation operation) {
        var qualified = operation.holder().canonicalName() + "." + operation.name();
        return SourceFile.overriding("name", ClassName.get(String.class))
                .addParameter(TypeName.BOOLEAN, "qualified")
                .addStatement("return qualified ? $S : $S", qualified, operation.label())
                .build();
    }

    // @Override
    // public String toString() {
    //     return "Cart.add(article=" + this.article + ", card=<redacted>)";
    // }
    /** A user can't override this method, so it must hide the sensitive arguments itself. */
    private static MethodSpec describe(Operation operation) {
        var code = CodeBlock.builder();
        var text = new StringBuilder(operation.label()).append('(');
        var separator = "";
        for (var each : operation.components()) {
            text.append(separator).append(each.name()).append('=');
            separator = ", ";
            if (each.isSensitive()) {
                text.append("<redacted>");
            } else {
                code.add("$S + this.$N + ", text.toString(), each.name());
                text.setLength(0);
            }
        }
        code.add("$S", text.append(')').toString());
        return SourceFile.getter("toString", ClassName.get(String.class), "$L", code.build());
    }
}
