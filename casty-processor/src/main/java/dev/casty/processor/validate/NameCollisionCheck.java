package dev.casty.processor.validate;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.WireId;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects collisions between the stable names of actors, and between the wire ids of messages, across one compilation.
 * Collisions between separately compiled classes are detected when a node starts.
 */
public final class NameCollisionCheck {
    private final Map<String, Named> actors = new HashMap<>();
    private final Map<Long, Named> messages = new HashMap<>();

    private record Named(ClassName type, String stableName) {}

    /** Registers an actor of the module that this compilation doesn't include, without its messages. */
    public void addUnchanged(ClassName actor, String stableName) {
        actors.putIfAbsent(stableName, new Named(actor, stableName));
    }

    /** Registers an actor and returns its collisions with earlier ones. Adding the same actor again is harmless. */
    public List<Violation> add(ActorModel actor) {
        if (!actor.resolved() || actor.mayShareNames()) {
            return List.of();
        }
        var own = new Named(actor.name(), actor.stableName());
        return Stream.concat(
                        add(actors, own.stableName(), own).stream()
                                .map(other -> violation(
                                        other,
                                        own,
                                        "an actor",
                                        actor.declaration().origin())),
                        actor.protocol().messages().stream().flatMap(each -> add(actor, each)))
                .toList();
    }

    private Stream<Violation> add(ActorModel actor, Message message) {
        var own = new Named(message.name(), message.stableName());
        return add(messages, WireId.of(own.stableName()), own)
                .filter(other -> !isWithinOneActor(actor, own, other))
                .map(other -> violation(other, own, "a message", message.origin()))
                .stream();
    }

    /** Another rule reports two messages with the same name in one actor. */
    private static boolean isWithinOneActor(ActorModel actor, Named own, Named other) {
        return own.stableName().equals(other.stableName())
                && actor.protocol().messages().stream()
                        .anyMatch(each -> each.name().equals(other.type()));
    }

    /** Registers a key, and returns the other class that already has it, if any. */
    private static <K> Optional<Named> add(Map<K, Named> seen, K key, Named named) {
        var other = seen.putIfAbsent(key, named);
        return Optional.ofNullable(other).filter(each -> !each.type().equals(named.type()));
    }

    private static Violation violation(Named other, Named own, String what, Origin origin) {
        return Violation.of(Code.NAME_COLLISION, origin, summary(other, own))
                .because("a node that receives " + what + " could not tell which class is meant")
                .help(
                        "use @StableName to rename one of them; a class that is already in use must keep its name",
                        "or, if they are versions of one class and no cluster runs both, add @SuppressWarnings(\""
                                + Code.NAME_COLLISION + "\")",
                        "to one of the actors");
    }

    private static String summary(Named other, Named own) {
        var name = other.type().canonicalName();
        var ownName = own.type().canonicalName();
        return other.stableName().equals(own.stableName())
                ? name + " and " + ownName + " have the same stable name \"" + own.stableName() + "\""
                : name + " (\"" + other.stableName() + "\") and " + ownName + " (\"" + own.stableName()
                        + "\") have stable names that hash to the same wire id";
    }
}
