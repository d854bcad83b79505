package dev.casty.processor.evolution;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.StoredType;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.operation.Operation;
import dev.casty.processor.schema.ActorFacts;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Schema;
import dev.casty.processor.schema.SchemaType;
import dev.casty.processor.schema.StateVersions;
import dev.casty.processor.schema.Verb;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The input of a schema compatibility check: an actor's current facts and those that earlier versions recorded.
 *
 * @param recorded the facts in the schema file
 * @param current the actor's current facts
 * @param isClustered whether nodes of the previous version may still be running
 * @param declarations finds declarations in the source
 * @param file the name of the schema file, for use in messages
 */
public record Evolution(
        ActorModel actor,
        Schema recorded,
        Schema current,
        boolean isClustered,
        DeclarationLookup declarations,
        String file) {
    public String subject() {
        return ActorFacts.subject(actor);
    }

    /** Returns the actor's lines with this verb in the schema file. */
    List<Fact> recordedParts(Verb verb) {
        return recorded.parts(subject(), verb);
    }

    /** Returns the lines that describe this part of the actor in the current code. */
    List<Fact> currentPart(Verb verb, String name) {
        return current.part(subject(), verb, name);
    }

    /** Returns a comparison of other facts for the same actor. */
    Evolution with(Schema otherKnown, Schema otherNow, String otherFile) {
        return new Evolution(actor, otherKnown, otherNow, isClustered, declarations, otherFile);
    }

    /** Messages, events and arguments are stored, and in a cluster also sent to nodes of the previous version. */
    TypeComparison.Use useOfMessages() {
        return isClustered ? TypeComparison.Use.SENT : TypeComparison.Use.STORED;
    }

    StateVersions versions() {
        return new StateVersions(recorded, subject());
    }

    String className() {
        return actor.name().reflectionName();
    }

    /** Returns the classes of the actors that are called {@code subject} in the schema. */
    List<String> actorsNamed(String subject) {
        return declarations.actorsNamed(subject, relatedTypes(subject));
    }

    /** Returns an actor's name and the types in its lines, which are often nested in its class. */
    Set<String> relatedTypes(String subject) {
        return relatedTypes(recorded, subject);
    }

    static Set<String> relatedTypes(Schema recorded, String subject) {
        var types = recorded.of(subject).stream()
                .flatMap(Fact::mentionedTypes)
                .filter(each -> recorded.hasSubject(each.text()))
                .map(SchemaType::name);
        return Stream.concat(Stream.of(subject), types).collect(Collectors.toSet());
    }

    /** Returns the actor's name for use in messages. */
    String label() {
        return actor.label();
    }

    /** Returns the name of a type or a message for use in messages. That of an operation's record is the method's. */
    String labelOf(String name) {
        return operation(name).map(Operation::label).orElseGet(() -> SchemaType.labelOf(name));
    }

    /** Returns the actor's operation whose record has this class name or stable name. */
    Optional<Operation> operation(String name) {
        return actor.operations().operations().stream()
                .filter(each -> each.record().reflectionName().equals(name)
                        || Fact.escaped(each.stableName()).equals(name))
                .findFirst();
    }

    Origin origin() {
        return actor.declaration().origin();
    }

    /** Returns the position of a type, or of the actor if the type is not compiled from source. */
    Origin origin(String type) {
        return declarations.find(type, "").orElseGet(this::origin);
    }

    /** Returns the position of a part of a type. */
    Origin origin(Fact part) {
        return part.verb() == Verb.PERMITS
                ? origin(part.type())
                : declarations.find(part.subject(), part.name()).orElseGet(() -> origin(part.subject()));
    }

    /**
     * Returns the current name of the message or event that a line names. Aliases apply only to journals: in a cluster,
     * the stable name identifies the class and must not change.
     */
    String currentName(Fact known, List<? extends StoredType> types) {
        var name = Fact.unescaped(known.name());
        if (isClustered || types.stream().anyMatch(each -> each.stableName().equals(name))) {
            return known.name();
        }
        return types.stream()
                .filter(each -> each.aliases().contains(name))
                .map(each -> Fact.escaped(each.stableName()))
                .findFirst()
                .orElse(known.name());
    }

    /** Returns the parts that have been removed. */
    List<Fact> removed(String before, String after, Verb verb) {
        return recorded.parts(before, verb).stream()
                .filter(each -> current.part(after, verb, each.name()).isEmpty())
                .toList();
    }

    /** Returns the parts that are new, or possibly renamed. */
    List<Fact> added(String before, String after, Verb verb) {
        return current.parts(after, verb).stream()
                .filter(each -> recorded.part(before, verb, each.name()).isEmpty())
                .toList();
    }

    /** Formats a line of the schema file for a diagnostic. */
    String quoted(Fact fact) {
        return file + ": " + fact;
    }
}
