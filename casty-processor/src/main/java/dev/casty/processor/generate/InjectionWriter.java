package dev.casty.processor.generate;

import static dev.casty.processor.generate.output.CodeLists.commaSeparated;
import static dev.casty.processor.generate.output.SourceFile.listGetter;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import com.palantir.javapoet.TypeVariableName;
import com.palantir.javapoet.WildcardTypeName;
import dev.casty.processor.generate.output.MemberNames;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.ProvidedParameter;
import dev.casty.processor.model.declaration.TypeNames;
import java.util.List;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;

/** Writes the descriptors of {@code @Provided} parameters, and factories for the constructors that have them. */
record InjectionWriter(ActorModel actor, InjectionNames names) {
    private static final ClassName ACTOR_CONSTRUCTOR = ClassName.get("dev.casty.spi", "ActorConstructor");

    static void emit(ActorModel actor, TypeSpec.Builder dispatch) {
        new InjectionWriter(actor, new InjectionNames(actor)).emit(dispatch);
    }

    private void emit(TypeSpec.Builder dispatch) {
        names.all().forEach((constant, provision) -> dispatch.addField(requirement(constant, provision)));
        var required = names.requiredByAll(actor.constructors());
        if (!required.isEmpty()) {
            dispatch.addMethod(requirements(required));
        }
        if (!names.signatures().isEmpty()) {
            dispatch.addMethod(injectedConstructors());
        }
        names.signatures().forEach((constant, constructor) -> {
            dispatch.addField(signature(constant, constructor));
            dispatch.addMethod(factoryMethod(constant, constructor));
        });
    }

    // private static final ActorConstructor CONSTRUCTOR =
    //         ActorConstructor.of(Payment.class, List.of("account", "bank"), String.class, Bank.class);
    private FieldSpec signature(String constant, Constructor constructor) {
        var parameterNames = commaSeparated(constructor.parameters(), each -> CodeBlock.of("$S", each.name()));
        var parameterTypes = commaSeparated(
                constructor.parameters(), each -> CodeBlock.of("$T.class", erased(each.type(), constructor)));
        return SourceFile.constant(ACTOR_CONSTRUCTOR, constant)
                .initializer(
                        "$T.of($T.class, $T.of($L), $L)",
                        ACTOR_CONSTRUCTOR,
                        actor.name(),
                        List.class,
                        parameterNames,
                        parameterTypes)
                .build();
    }

    private static TypeName erased(TypeName type, Constructor constructor) {
        return switch (type) {
            case ArrayTypeName array -> ArrayTypeName.of(erased(array.componentType(), constructor));
            case TypeVariableName variable ->
                constructor.typeVariables().stream()
                        .filter(each -> each.name().equals(variable.name()))
                        .flatMap(each -> each.bounds().stream())
                        .findFirst()
                        .map(bound -> erased(bound, constructor))
                        .orElse(ClassName.OBJECT);
            default -> TypeNames.erased(type);
        };
    }

    // @Override
    // public List<ActorConstructor> injectedConstructors() {
    //     return List.of(CONSTRUCTOR);
    // }
    private MethodSpec injectedConstructors() {
        return listGetter(
                "injectedConstructors",
                ACTOR_CONSTRUCTOR,
                String.join(", ", names.signatures().keySet()));
    }

    // private static final Requirement<Bank> BANK = new Requirement<>("Payment", "bank", Bank.class, "", false);
    private FieldSpec requirement(String constant, ProvidedParameter provision) {
        return SourceFile.constant(ParameterizedTypeName.get(RuntimeTypes.REQUIREMENT, provision.type()), constant)
                .initializer(
                        "new $T<>($S, $S, $L, $S, $L)",
                        RuntimeTypes.REQUIREMENT,
                        actor.label(),
                        provision.parameter().name(),
                        type(provision.type()),
                        provision.name(),
                        provision.mayBeAbsent())
                .build();
    }

    // Bank.class
    // GenericType.of(Repository.class, Cart.class)
    private static CodeBlock type(TypeName type) {
        if (type instanceof ParameterizedTypeName generic) {
            var arguments = commaSeparated(generic.typeArguments(), InjectionWriter::type);
            return CodeBlock.of("$T.of($T.class, $L)", RuntimeTypes.GENERIC_TYPE, generic.rawType(), arguments);
        }
        if (type instanceof WildcardTypeName wildcard) {
            boolean isUpper = wildcard.lowerBounds().isEmpty();
            var bound = (isUpper ? wildcard.upperBounds() : wildcard.lowerBounds()).get(0);
            return CodeBlock.of("$T.$L($L)", RuntimeTypes.GENERIC_TYPE, isUpper ? "extending" : "above", type(bound));
        }
        return CodeBlock.of("$T.class", type instanceof ArrayTypeName ? TypeNames.erased(type) : type);
    }

    // @Override
    // public List<Requirement<?>> requirements() {
    //     return List.of(BANK);
    // }
    private static MethodSpec requirements(List<String> constants) {
        return listGetter(
                "requirements",
                ParameterizedTypeName.get(RuntimeTypes.REQUIREMENT, RuntimeTypes.any()),
                String.join(", ", constants));
    }

    // static ActorFactory<Payment> make(String account) {
    //     return ProvidedFactory.of(CONSTRUCTOR, given -> new Payment(account, given.get(BANK)), BANK);
    // }
    private MethodSpec factoryMethod(String signature, Constructor constructor) {
        var given = MemberNames.locals(constructor).newName("given");
        var arguments = commaSeparated(constructor.parameters(), each -> argument(each, constructor, given));
        var constants = constructor.providedParameters().stream().map(names::of).collect(Collectors.joining(", "));
        var method = MethodSpec.methodBuilder("make")
                .addModifiers(Modifier.STATIC)
                .addTypeVariables(constructor.typeVariables())
                .returns(ParameterizedTypeName.get(RuntimeTypes.ACTOR_FACTORY, actor.name()));
        constructor.arguments().forEach(each -> method.addParameter(each.type(), each.name()));
        return method.addStatement(
                        "return $T.of($L, $L -> new $T($L), $L)",
                        RuntimeTypes.PROVIDED_FACTORY,
                        signature,
                        given,
                        actor.name(),
                        arguments,
                        constants)
                .build();
    }

    private CodeBlock argument(Parameter parameter, Constructor constructor, String given) {
        return constructor.providedParameters().stream()
                .filter(each -> each.parameter().equals(parameter))
                .findFirst()
                .map(each -> CodeBlock.of("$L.$L($L)", given, lookup(each), names.of(each)))
                .orElseGet(() -> CodeBlock.of("$L", parameter.name()));
    }

    private static String lookup(ProvidedParameter provision) {
        if (provision.isOptional()) {
            return "find";
        }
        return provision.nullable() ? "getOrNull" : "get";
    }

    // () -> new Cart(userId)
    // PaymentDispatch.make(account)
    /** Returns an actor factory for a constructor. Each argument must be in a variable with its parameter's name. */
    static CodeBlock factory(ActorModel actor, Constructor constructor) {
        var arguments = constructor.arguments().stream().map(Parameter::name).collect(Collectors.joining(", "));
        return constructor.providedParameters().isEmpty()
                ? CodeBlock.of("() -> new $T($L)", actor.name(), arguments)
                : CodeBlock.of("$T.make($L)", actor.dispatchClass(), arguments);
    }

    /** Returns whether the actor has a dependency that every constructor requires. */
    static boolean hasRequiredDependency(ActorModel actor) {
        return !new InjectionNames(actor).requiredByAll(actor.constructors()).isEmpty();
    }
}
