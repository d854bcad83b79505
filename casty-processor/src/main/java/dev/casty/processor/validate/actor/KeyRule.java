package dev.casty.processor.validate.actor;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.KeyModel;
import dev.casty.processor.model.SupervisionModel.Parsed;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.KeyShape;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks that the name of a {@code @Keyed} actor can be built from its constructor arguments, and parsed again. */
public final class KeyRule implements Rule<ActorModel> {

    private static final Pattern PREFIX = Pattern.compile("[A-Za-z][A-Za-z0-9._-]{0,63}");

    @Override
    public Stream<Violation> check(ActorModel actor) {
        if (!(actor.key() instanceof KeyModel.Keyed keyed)) {
            return Stream.empty();
        }
        var key = actor.constructors().size() > 1 ? Stream.of(severalConstructors(actor)) : unsupportedTypes(actor);
        return Stream.of(prefix(keyed).stream(), idle(keyed).stream(), key).flatMap(each -> each);
    }

    private static Optional<Violation> prefix(KeyModel.Keyed keyed) {
        var prefix = keyed.prefix().value();
        if (PREFIX.matcher(prefix).matches()) {
            return Optional.empty();
        }
        return Optional.of(Violation.of(
                        Code.INVALID_KEYED,
                        keyed.prefix().origin(),
                        "the prefix must be a letter and up to 63 letters, digits, dots, underscores or hyphens, but"
                                + " was \"" + prefix + "\"")
                .because("the prefix starts the name under which each actor's state is stored")
                .help("use a short word, as in @Keyed(\"cart\")"));
    }

    private static Optional<Violation> idle(KeyModel.Keyed keyed) {
        if (keyed.idle().value() instanceof Parsed(var text, var duration) && duration.isZero()) {
            return Optional.of(
                    Violation.of(Code.INVALID_KEYED, keyed.idle().origin(), "idle must be positive, but was " + text)
                            .help("use a value such as idle = \"10m\""));
        }
        return SupervisionDurationRule.malformed(keyed.idle(), "idle");
    }

    private static Violation severalConstructors(ActorModel actor) {
        return Violation.of(
                        Code.KEYED_CONSTRUCTORS,
                        actor.constructors().get(1).origin(),
                        actor.label() + " is @Keyed, so it must have one constructor, but has "
                                + actor.constructors().size())
                .because("the constructor's parameters form the key, and a message creates the actor from its key")
                .help("keep the constructor that takes the key, and send all other values in a message");
    }

    private static Stream<Violation> unsupportedTypes(ActorModel actor) {
        return actor.usableConstructors().stream()
                .flatMap(each -> each.arguments().stream())
                .flatMap(parameter -> KeyShape.of(parameter.name(), parameter.type(), actor.types())
                        .leaves()
                        .flatMap(part -> unsupported(actor, parameter, part).stream())
                        .limit(1));
    }

    private static Optional<Violation> unsupported(ActorModel actor, Parameter parameter, KeyShape.Part part) {
        if (!(part.shape() instanceof KeyShape.Unsupported(var type))) {
            return Optional.empty();
        }
        return Optional.of(Violation.of(
                        Code.UNSUPPORTED_KEY,
                        parameter.origin(),
                        part.path() + " is part of the key of "
                                + actor.label() + ", but its type " + TypeNames.of(type)
                                + " has no stable text form")
                .because("a key consists of strings, integers, UUIDs, enums, and records of these without @EncodedBy")
                .help("use one of these types, or annotate the parameter with @Provided if it is a dependency"));
    }
}
