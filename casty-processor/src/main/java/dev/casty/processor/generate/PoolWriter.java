package dev.casty.processor.generate;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.generate.output.MethodModifiers;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.hosting.PoolModel;
import java.util.Collections;
import java.util.Set;
import javax.lang.model.element.Modifier;

/**
 * Generates the class through which callers use a pool. It has the methods of the actor's ref, but is not a ref, so
 * that watching, storing and delivering to a pool don't compile.
 */
final class PoolWriter {
    private static final ClassName POOL_TYPE = ClassName.get("dev.casty.spi", "PoolType");
    private static final ClassName SYSTEM = ClassName.get("dev.casty", "ActorSystem");
    private static final TypeName CONTEXT =
            ParameterizedTypeName.get(ClassName.get("dev.casty", "ActorContext"), RuntimeTypes.any());

    private PoolWriter() {}

    // final class ThumbnailsPool {
    //     private final ThumbnailsRef ref;
    //
    //     ThumbnailsPool(ThumbnailsRef ref) {
    //         this.ref = ref;
    //     }
    static GeneratedFile write(ActorModel actor, PoolModel pool) {
        var file = new SourceFile(actor.declaration(), actor.javaLangNames(), actor.warnings());
        var type = file.visibleClassBuilder(pool.type().name())
                .addJavadoc(
                        "The pool of {@link $T} workers, which hands each message to the next free one.\n",
                        actor.name())
                .addField(actor.refClass(), "ref", Modifier.PRIVATE, Modifier.FINAL)
                .addMethod(MethodSpec.constructorBuilder()
                        .addParameter(actor.refClass(), "ref")
                        .addStatement("this.ref = ref")
                        .build());
        addLookups(actor, pool, type);
        RefWriter.methodsOf(actor).stream()
                .filter(PoolWriter::isForCallers)
                .map(PoolWriter::forward)
                .forEach(type::addMethod);
        return file.build(
                type.addMethod(SourceFile.stringGetter("toString", actor.label() + "(/pool:" + pool.name() + ")")));
    }

    // static ThumbnailsPool of(ActorSystem system) {
    //     return ThumbnailsDispatch.TYPE.pool().of(system);
    // }
    //
    // static ThumbnailsPool of(ActorContext<?> ctx) {
    //     return of(ctx.system());
    // }
    private static void addLookups(ActorModel actor, PoolModel pool, TypeSpec.Builder type) {
        var lookup = MethodSpec.methodBuilder("of")
                .addModifiers(MethodModifiers.factory(actor.declaration().effectiveVisibility()))
                .returns(pool.type().name())
                .build();
        type.addMethod(lookup.toBuilder()
                .addJavadoc("Returns the system's pool. Does not block; workers start when there are messages.\n")
                .addJavadoc("\n@throws IllegalArgumentException if a dependency of the workers is not provided\n")
                .addParameter(SYSTEM, "system")
                .addStatement("return $T.TYPE.pool().of(system)", actor.dispatchClass())
                .build());
        type.addMethod(lookup.toBuilder()
                .addJavadoc("Returns the pool in the system of an actor.\n")
                .addParameter(CONTEXT, "ctx")
                .addStatement("return of(ctx.system())")
                .build());
    }

    private static boolean isForCallers(MethodSpec method) {
        return !method.isConstructor()
                && Collections.disjoint(
                        method.modifiers(), Set.of(Modifier.STATIC, Modifier.PRIVATE, Modifier.PROTECTED));
    }

    // public Image ask(Thumbnails.Resize message) {
    //     return this.ref.ask(message);
    // }
    private static MethodSpec forward(MethodSpec method) {
        var arguments = method.parameters().stream()
                .map(each -> CodeBlock.of("$N", each))
                .collect(CodeBlock.joining(", "));
        var call = CodeBlock.of("this.ref.$N($L)", method, arguments);
        return MethodSpec.methodBuilder(method.name())
                .addJavadoc(method.javadoc())
                .addAnnotations(method.annotations().stream()
                        .filter(each -> !each.type().equals(ClassName.get(Override.class)))
                        .toList())
                .addModifiers(method.modifiers())
                .addTypeVariables(method.typeVariables())
                .returns(method.returnType())
                .addParameters(method.parameters())
                .addStatement(method.returnType().equals(TypeName.VOID) ? "$L" : "return $L", call)
                .build();
    }

    // private final PoolType<ThumbnailsPool> poolType = new PoolType<>(
    //         "thumbnails", 8, 1000, ThumbnailsPool.class, () -> ThumbnailsRef.spec(), target -> new
    // ThumbnailsPool(ref(target)));
    //
    // public PoolType<ThumbnailsPool> pool() {
    //     return poolType;
    // }
    /** Also runs for an invalid actor, so that its error is not followed by one for each use of the pool. */
    static void addDescriptor(ActorModel actor, TypeSpec.Builder dispatch) {
        var pool = actor.hosting().pool();
        if (pool == null || !pool.type().isFree()) {
            return;
        }
        var name = pool.type().name();
        var type = ParameterizedTypeName.get(POOL_TYPE, name);
        boolean hasSpec =
                actor.constructors().stream().anyMatch(each -> each.arguments().isEmpty());
        dispatch.addField(FieldSpec.builder(type, "poolType", Modifier.PRIVATE, Modifier.FINAL)
                .initializer(
                        "new $T<>($S, $L, $L, $T.class,$W() -> $L,$Wtarget -> new $T(ref(target)))",
                        POOL_TYPE,
                        pool.name(),
                        pool.size(),
                        pool.queue(),
                        name,
                        hasSpec ? CodeBlock.of("$T.spec()", actor.refClass()) : "null",
                        name)
                .build());
        dispatch.addMethod(SourceFile.getter("pool", type, "poolType"));
    }
}
