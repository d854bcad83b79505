package dev.casty.processor.generate;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.JavaFile;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.RuntimeTypes;
import java.lang.invoke.MethodHandles;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;

/** Generates the service class through which a named module opens a package with actors to the runtime. */
public final class ModuleAccessWriter {
    private ModuleAccessWriter() {}

    /** Returns the class's name, which is fixed because {@code module-info.java} has to list it. */
    public static ClassName name(String packageName) {
        return ClassName.get(packageName, "CastyActorTypes");
    }

    // /** Lets the runtime look up the actors of this package by class name. */
    // @Generated("dev.casty.processor")
    // public final class CastyActorTypes extends ModuleAccess {
    //     /** For {@code ServiceLoader}. */
    //     public CastyActorTypes() {
    //         super(MethodHandles.lookup());
    //     }
    // }
    public static JavaFile write(ClassName name, Element actors) {
        var access = TypeSpec.classBuilder(name)
                .addJavadoc("Lets the runtime look up the actors of this package by class name.\n")
                .addAnnotation(AnnotationSpec.builder(RuntimeTypes.GENERATED)
                        .addMember("value", "$S", "dev.casty.processor")
                        .build())
                .addModifiers(Modifier.PUBLIC, Modifier.FINAL)
                .superclass(RuntimeTypes.MODULE_ACCESS)
                .addMethod(MethodSpec.constructorBuilder()
                        .addJavadoc("For {@code ServiceLoader}.\n")
                        .addModifiers(Modifier.PUBLIC)
                        .addStatement("super($T.lookup())", MethodHandles.class)
                        .build())
                .addOriginatingElement(actors)
                .build();
        return JavaFile.builder(name.packageName(), access).indent("    ").build();
    }
}
