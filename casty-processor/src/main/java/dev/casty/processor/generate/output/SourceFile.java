package dev.casty.processor.generate.output;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.JavaFile;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Visibility;
import java.util.Set;
import java.util.TreeSet;
import javax.lang.model.element.Modifier;

/**
 * Creates the boilerplate that all generated source files share, such as the class header and its annotations.
 *
 * @param owner the file's originating element
 * @param javaLangNames the {@code java.lang} names that must be imported explicitly
 * @param warnings the warnings to suppress
 */
public record SourceFile(Declaration owner, Set<String> javaLangNames, Set<String> warnings) {

    // @Generated("dev.casty.processor")
    // @SuppressWarnings("deprecation")
    // final class CartRef {
    public TypeSpec.Builder classBuilder(ClassName name) {
        return classBuilder(name, owner.origin());
    }

    /** Starts a class in the owner's package that originates from another declaration. */
    public TypeSpec.Builder classBuilder(ClassName name, Origin origin) {
        return generated(TypeSpec.classBuilder(name).addModifiers(Modifier.FINAL), origin);
    }

    private TypeSpec.Builder generated(TypeSpec.Builder type, Origin origin) {
        type.addOriginatingElement(origin.element())
                .addAnnotation(AnnotationSpec.builder(RuntimeTypes.GENERATED)
                        .addMember("value", "$S", "dev.casty.processor")
                        .build());
        if (!warnings.isEmpty()) {
            type.addAnnotation(suppress(warnings));
        }
        return type;
    }

    /** Starts a class that is public if its owner is. */
    public TypeSpec.Builder visibleClassBuilder(ClassName name) {
        return asVisibleAsOwner(classBuilder(name));
    }

    /** Starts an interface that is public if its owner is. */
    public TypeSpec.Builder visibleInterfaceBuilder(ClassName name) {
        return asVisibleAsOwner(generated(TypeSpec.interfaceBuilder(name), owner.origin()));
    }

    private TypeSpec.Builder asVisibleAsOwner(TypeSpec.Builder type) {
        if (owner.effectiveVisibility() == Visibility.PUBLIC) {
            type.addModifiers(Modifier.PUBLIC);
        }
        return type;
    }

    /** Starts a private static final class. */
    public static TypeSpec.Builder nestedClass(String name) {
        return TypeSpec.classBuilder(name).addModifiers(Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL);
    }

    /** Starts a private static final field. */
    public static FieldSpec.Builder constant(TypeName type, String name) {
        return FieldSpec.builder(type, name, Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL);
    }

    public static FieldSpec constant(TypeName type, String name, CodeBlock value) {
        return constant(type, name).initializer(value).build();
    }

    /** Starts a public void method with {@code @Override}. */
    public static MethodSpec.Builder overriding(String name) {
        return MethodSpec.methodBuilder(name).addAnnotation(Override.class).addModifiers(Modifier.PUBLIC);
    }

    public static MethodSpec.Builder overriding(String name, TypeName returnType) {
        return overriding(name).returns(returnType);
    }

    /** Returns an overriding method without parameters that returns an expression, given as a JavaPoet format. */
    public static MethodSpec getter(String name, TypeName returnType, String value, Object... arguments) {
        return overriding(name, returnType)
                .addStatement("return " + value, arguments)
                .build();
    }

    /** Returns an overriding method that returns a string literal. */
    public static MethodSpec stringGetter(String name, String value) {
        return getter(name, ClassName.get(String.class), "$S", value);
    }

    /** Returns an overriding method that returns a list of the given comma-separated expressions. */
    public static MethodSpec listGetter(String name, TypeName elementType, Object elements) {
        var type = ParameterizedTypeName.get(RuntimeTypes.LIST, elementType);
        return getter(name, type, "$T.of($L)", RuntimeTypes.LIST, elements);
    }

    public static AnnotationSpec suppress(Set<String> warnings) {
        var annotation = AnnotationSpec.builder(SuppressWarnings.class);
        new TreeSet<>(warnings).forEach(each -> annotation.addMember("value", "$S", each));
        return annotation.build();
    }

    public GeneratedFile build(TypeSpec.Builder type) {
        return new GeneratedFile.Source(JavaFile.builder(owner.name().packageName(), type.build())
                .indent("    ")
                .skipJavaLangImports(javaLangNames.isEmpty())
                .build());
    }
}
