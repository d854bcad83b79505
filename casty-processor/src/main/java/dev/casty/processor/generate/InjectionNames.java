package dev.casty.processor.generate;

import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.generate.output.BehaviorNames;
import dev.casty.processor.generate.output.CodecNames;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.ProvidedParameter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Names the dispatch table's constants for {@code @Provided} parameters and the constructors that have them. */
final class InjectionNames {
    private final Map<Key, String> constants = new LinkedHashMap<>();
    private final Map<String, ProvidedParameter> provisions = new LinkedHashMap<>();
    private final Map<String, Constructor> signatures = new LinkedHashMap<>();

    /** Identical parameters of different constructors share a constant. */
    private record Key(String parameter, TypeName type, String name, boolean mayBeAbsent) {
        static Key of(ProvidedParameter provision) {
            return new Key(provision.parameter().name(), provision.type(), provision.name(), provision.mayBeAbsent());
        }
    }

    InjectionNames(ActorModel actor) {
        var names = new NameAllocator();
        BehaviorNames.RESERVED.forEach(names::newName);
        BehaviorNames.of(actor).forEach(each -> names.newName(each.constant()));
        for (var constructor : actor.constructors()) {
            for (var each : constructor.providedParameters()) {
                var constant = constants.computeIfAbsent(
                        Key.of(each),
                        key -> names.newName(
                                CodecNames.constant(each.parameter().name())));
                provisions.putIfAbsent(constant, each);
            }
        }
        // An argument of the same name would shadow the constant in the factory method.
        actor.constructors().forEach(each -> each.arguments().forEach(argument -> names.newName(argument.name())));
        actor.constructors().stream()
                .filter(each -> !each.providedParameters().isEmpty())
                .forEach(each -> signatures.put(names.newName("CONSTRUCTOR"), each));
    }

    /** Returns the provided parameters, by the name of their constant. */
    Map<String, ProvidedParameter> all() {
        return provisions;
    }

    /** Returns the constructors that have {@code @Provided} parameters, by the name of their constant. */
    Map<String, Constructor> signatures() {
        return signatures;
    }

    /** Returns the name of a parameter's constant. */
    String of(ProvidedParameter provision) {
        return Objects.requireNonNull(constants.get(Key.of(provision)));
    }

    /** Returns the constants of the dependencies that all of these constructors require. */
    List<String> requiredByAll(List<Constructor> constructors) {
        return provisions.entrySet().stream()
                .filter(each -> !each.getValue().mayBeAbsent())
                .map(Map.Entry::getKey)
                .filter(constant -> constructors.stream()
                        .allMatch(each ->
                                each.providedParameters().stream().map(this::of).anyMatch(constant::equals)))
                .toList();
    }
}
