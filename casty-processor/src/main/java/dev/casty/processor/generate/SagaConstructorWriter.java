package dev.casty.processor.generate;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.ProvidedParameter;
import dev.casty.processor.model.declaration.Visibility;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;

/**
 * Generates the constructor of a saga's actor, which receives the {@code @Provided} values of all of its methods. Each
 * parameter keeps its annotations, and if possible its name, because a container selects the value by them.
 */
final class SagaConstructorWriter {
    static final ClassName INTERCEPTOR = ClassName.get("dev.casty.saga", "StepInterceptor");
    private static final ClassName PROVIDED = ClassName.get("dev.casty.annotation", "Provided");
    private static final ClassName NULLABLE = ClassName.get("org.jspecify.annotations", "Nullable");

    private final SagaModel saga;

    /** The field for each value that a method needs injected. */
    private final Map<Injected, String> fields = new LinkedHashMap<>();

    private record Injected(
            TypeName type, String parameter, String name, boolean nullable, List<AnnotationSpec> qualifiers) {
        ParameterSpec named(String variable) {
            var provided = AnnotationSpec.builder(PROVIDED);
            if (!name.isEmpty()) {
                provided.addMember("value", "$S", name);
            }
            return ParameterSpec.builder(
                            nullable
                                    ? type.annotated(
                                            AnnotationSpec.builder(NULLABLE).build())
                                    : type,
                            variable)
                    .addAnnotation(provided.build())
                    .addAnnotations(qualifiers)
                    .build();
        }
    }

    SagaConstructorWriter(SagaModel saga) {
        this.saga = saga;
        saga.methods()
                .flatMap(each -> each.provided().stream())
                .forEach(each -> fields.putIfAbsent(
                        injected(each), saga.freeName(each.parameter().name() + "_" + fields.size())));
        var interceptor = ParameterizedTypeName.get(ClassName.get(Optional.class), INTERCEPTOR);
        fields.put(new Injected(interceptor, "sagaInterceptor", "", false, List.of()), interceptorField());
    }

    String interceptorField() {
        return saga.freeFieldName("sagaInterceptor");
    }

    /** Returns the field that holds the value for a method's parameter. */
    String field(ProvidedParameter provided) {
        return Objects.requireNonNull(fields.get(injected(provided)), "field");
    }

    private Injected injected(ProvidedParameter provided) {
        var parameter = provided.parameter();
        return new Injected(
                parameter.type(),
                parameter.name(),
                provided.name(),
                provided.nullable(),
                saga.qualifiers().getOrDefault(parameter.origin(), List.of()));
    }

    // TripSaga(String id, @Provided Agency agency, @Provided Optional<StepInterceptor> sagaInterceptor) {
    //     super(id);
    //     this.agency_0 = agency;
    void emit(TypeSpec.Builder type) {
        var inherited = saga.constructors().getFirst();
        var constructor = MethodSpec.constructorBuilder().addExceptions(inherited.thrown());
        if (inherited.visibility() == Visibility.PUBLIC
                || saga.declaration().effectiveVisibility() == Visibility.PUBLIC) {
            constructor.addModifiers(Modifier.PUBLIC);
        }
        // A parameter with the name of a field would change whether that field is persisted.
        var taken = new HashSet<>(saga.fieldNames());
        var received = new HashMap<Injected, String>();
        for (var each : inherited.parameters()) {
            var value = inherited.providedParameters().stream()
                    .filter(provided -> provided.parameter().equals(each))
                    .map(this::injected)
                    .findFirst();
            value.ifPresent(injected -> received.put(injected, each.name()));
            taken.add(each.name());
            constructor.addParameter(value.map(injected -> injected.named(each.name()))
                    .orElseGet(() ->
                            ParameterSpec.builder(each.type(), each.name()).build()));
        }
        constructor.addStatement(
                "super($L)",
                inherited.parameters().stream().map(Parameter::name).collect(Collectors.joining(", ")));
        fields.forEach((value, field) -> {
            var variable = received.get(value);
            if (variable == null) {
                variable = taken.add(value.parameter()) ? value.parameter() : take(field, taken);
                constructor.addParameter(value.named(variable));
            }
            type.addField(value.type(), field, Modifier.PRIVATE, Modifier.FINAL, Modifier.TRANSIENT);
            constructor.addStatement("this.$L = $L", field, variable);
        });
        type.addMethod(constructor.build());
    }

    private static String take(String preferred, Set<String> taken) {
        return taken.add(preferred) ? preferred : take(preferred + "_", taken);
    }
}
