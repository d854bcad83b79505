package dev.casty.runtime.durable.spec;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The parsed signature of an actor's constructor, in the format of {@link dev.casty.spi.Arguments}. It may come from
 * another version of the application.
 *
 * @param signature the types and names of the parameters
 */
public record ConstructorSignature(String signature, List<Parameter> parameters) {
    /** A parameter of this type may be omitted. */
    private static final String OPTIONAL = "java.util.Optional";

    public record Parameter(String type, String name) {
        boolean isOptional() {
            return type.equals(OPTIONAL);
        }
    }

    public static ConstructorSignature parse(String signature) {
        var parameters = Stream.of(signature.split(", ", -1))
                .filter(each -> !each.isBlank())
                .map(each -> new Parameter(
                        each.substring(0, Math.max(0, each.lastIndexOf(' '))),
                        each.substring(each.lastIndexOf(' ') + 1)))
                .toList();
        return new ConstructorSignature(signature, parameters);
    }

    /** Returns the index of the parameter with this name, or -1 if there is none. */
    int indexOf(String name) {
        return parameters.stream().map(Parameter::name).toList().indexOf(name);
    }

    /** Whether the arguments for {@code sent} cover all required parameters. Surplus arguments are ignored. */
    boolean isSatisfiedBy(ConstructorSignature sent) {
        return parameters.stream().allMatch(each -> each.isOptional() || sent.indexOf(each.name()) >= 0);
    }

    /** Returns the constructor that differs from this one only in the names of its parameters. */
    public Optional<ConstructorSignature> renamedIn(Collection<String> signatures) {
        return signatures.stream()
                .map(ConstructorSignature::parse)
                .filter(each -> each.types().equals(types()))
                .findFirst();
    }

    private List<String> types() {
        return parameters.stream().map(Parameter::type).toList();
    }

    /** Returns the constructor that uses the most arguments of {@code sent}, among those that they satisfy. */
    public static Optional<ConstructorSignature> bestMatch(Collection<String> signatures, ConstructorSignature sent) {
        return signatures.stream()
                .map(ConstructorSignature::parse)
                .filter(each -> each.isSatisfiedBy(sent))
                .max(Comparator.<ConstructorSignature>comparingLong(each -> each.parameters().stream()
                                .filter(parameter -> sent.indexOf(parameter.name()) >= 0)
                                .count())
                        .thenComparingInt(each -> -each.parameters().size()));
    }
}
