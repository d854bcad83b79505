package dev.casty.processor.evolution;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.KotlinType.Property;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.SchemaType;
import dev.casty.processor.schema.Verb;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Compares the fields of an actor, or the components of a record or behavior, with their stored counterparts, and
 * reports the risky differences that the source doesn't acknowledge.
 *
 * @param written the subject that describes the stored data
 * @param read the subject that reads it now
 * @param verb {@link Verb#KEEPS} for the actor's own fields, otherwise {@link Verb#HAS}
 */
record FieldChanges(Evolution evolution, String written, String read, Verb verb) {
    static final String DROPPED = "Dropped";
    static final String DEFAULTED = "Defaulted";

    /** Returns the source code of an annotation with these names. */
    static String annotation(String annotation, List<String> names) {
        var quoted = names.stream().map(each -> '"' + each + '"').collect(Collectors.joining(", "));
        return "@" + annotation + "(" + (names.size() == 1 ? quoted : "{" + quoted + "}") + ")";
    }

    /** Returns the stored parts that nothing reads anymore, except those named in {@code @Dropped}. */
    List<Fact> lost() {
        return evolution.removed(written, read, verb).stream()
                .filter(each -> !isAcknowledged(DROPPED, each.name()))
                .toList();
    }

    /**
     * Reports the stored values that would be lost.
     *
     * @param migration the name of the migration that takes this type; empty if the actor reads it
     */
    Optional<Violation> checkLosses(String migration) {
        var lost = lost();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        var names = names(lost);
        var added = evolution.added(written, read, verb);
        var fields =
                names.stream().flatMap(each -> unpersistedField(each).stream()).toList();
        var violation = Violation.of(
                        Code.LOST_VALUES,
                        fields.isEmpty() ? origin() : fields.get(0),
                        "the stored values of " + NameList.format(names) + " in " + label() + " would be lost")
                .because(lost.stream().map(evolution::quoted).toList());
        if (!fields.isEmpty()) {
            violation = violation.because(
                    "a field is not persisted if it is transient, excluded, or final and set by a constructor"
                            + " parameter");
        }
        for (var each : added) {
            violation = violation.help(renameAdvice(each).stream().toList());
        }
        if (evolution.operation(read).isPresent()) {
            return Optional.of(violation.help("to discard the values, " + howToAcknowledge(DROPPED, names)));
        }
        return Optional.of(violation.help(
                migration.isEmpty()
                        ? "to convert stored state, add a @Migrate method to " + evolution.label() + ";"
                        : "to read the values in " + migration + ", add " + NameList.format(names) + " to " + label()
                                + ", or to a copy of it that only the migration uses;",
                "to discard the values, " + howToAcknowledge(DROPPED, names)));
    }

    /** Returns the advice to keep the old name, if a new part could hold the values of a lost one. */
    private Optional<String> renameAdvice(Fact added) {
        var candidates = names(lost().stream()
                .filter(each -> new TypeComparison(evolution).areReadable(each.type(), added.type()))
                .toList());
        return candidates.stream()
                .findFirst()
                .map(first -> "if " + added.name() + " was called " + String.join(" or ", candidates)
                        + ", add @StableName(\"" + first + "\") to it;");
    }

    // shop.Cart waives note: Dropped
    /** Returns the line that stands in for an annotation. */
    private Fact waiver(String annotation, String name) {
        return new Fact(written, Verb.WAIVES, name, annotation);
    }

    /** An actor's new field keeps the value that the constructor assigns. */
    private List<Fact> withoutDefault() {
        return evolution.added(written, read, verb).stream()
                .filter(_ -> verb == Verb.HAS)
                .filter(each -> ContainerKind.of(SchemaType.parse(each.type())) != ContainerKind.OPTIONAL)
                .filter(each -> !isAcknowledged(DEFAULTED, each.name()))
                .filter(each -> !wasCheckedInSource(each))
                .filter(each ->
                        kotlinProperty(each).filter(Property::hasOwnValue).isEmpty())
                .filter(each -> evolution.declarations().mayRejectMissing(read, each.name()))
                .toList();
    }

    /** Reports new components that the constructor may not accept as null or zero. */
    Optional<Violation> checkDefaults() {
        var missing = withoutDefault();
        var names = names(missing);
        if (!missing.isEmpty() && evolution.declarations().isOperation(read)) {
            return Optional.of(withoutArgument(missing.get(0), NameList.format(names)));
        }
        if (!missing.isEmpty() && isKotlin(missing.get(0))) {
            return Optional.of(withoutKotlinDefault(missing.get(0), NameList.format(names)));
        }
        return missing.stream()
                .findFirst()
                .map(first -> Violation.of(
                                Code.MISSING_DEFAULT,
                                evolution.origin(first),
                                "existing data has no " + NameList.format(names) + ", so the constructor of " + label()
                                        + " will receive null or zero")
                        .because("if the constructor throws, the data can't be read and the actor doesn't start")
                        .help(
                                "make sure that it substitutes a default, then " + howToAcknowledge(DEFAULTED, names)
                                        + ";",
                                "or use an Optional or a @Nullable type"));
    }

    /** Only the operation of a Kotlin actor can reject a missing argument. */
    private Violation withoutArgument(Fact first, String names) {
        return Violation.of(
                        Code.MISSING_DEFAULT,
                        evolution.origin(first),
                        "existing calls have no " + names + ", so " + label() + " needs a nullable type for it")
                .because("they pass null or zero, even if the parameter has a default value, and a function throws if"
                        + " a non-null parameter gets null")
                .help("make the type nullable, also in the behaviors, and substitute a default in the function's body");
    }

    private Violation withoutKotlinDefault(Fact first, String names) {
        boolean isData = kotlinProperty(first).isPresent();
        return Violation.of(
                        Code.MISSING_DEFAULT,
                        evolution.origin(first),
                        "existing data has no " + names + ", so " + label() + " needs "
                                + (isData ? "a default value or a nullable type" : "a nullable type") + " for it")
                .because("otherwise the data can't be read and the actor doesn't start")
                .help(
                        isData
                                ? "declare a default value in the primary constructor, or make the type nullable"
                                : "make the type nullable; a behavior is restored without its default values");
    }

    private boolean isKotlin(Fact part) {
        return kotlinProperty(part).isPresent()
                || evolution.declarations().nullability(read, part.name()).rejectsNull();
    }

    /** Returns the property behind a part, if the type is read as a Kotlin data class rather than as a behavior. */
    Optional<Property> kotlinProperty(Fact part) {
        var types = evolution.actor().types();
        var name = SchemaType.parse(read).name();
        if (evolution.current().parts(evolution.subject(), Verb.BECOMES).stream()
                .anyMatch(each -> each.type().equals(name))) {
            return Optional.empty();
        }
        return types.kotlin().keySet().stream()
                .filter(each -> TypeNames.erased(each) instanceof ClassName type
                        && type.reflectionName().equals(name))
                .flatMap(each -> types.dataClass(each).stream())
                .flatMap(each -> each.properties().stream())
                .filter(each -> Fact.escaped(each.component().stableName()).equals(part.name()))
                .findFirst();
    }

    /**
     * A class file doesn't show whether a constructor is explicit. An incremental build must not reject a component
     * that the full build accepted and recorded.
     */
    private boolean wasCheckedInSource(Fact component) {
        return evolution.declarations().find(read, "").isEmpty()
                && NullMarks.unmarked(evolution.recorded()).facts().contains(component);
    }

    private boolean isAcknowledged(String annotation, String name) {
        if (evolution.recorded().facts().contains(waiver(annotation, name))) {
            return true;
        }
        var onActor = evolution.declarations().acknowledged(evolution.className(), annotation);
        return verb == Verb.KEEPS
                ? onActor.contains(name)
                : evolution.declarations().acknowledged(read, annotation).contains(name)
                        || onActor.contains(className() + "." + name);
    }

    /** A type from a library can't be annotated, so the annotation goes on the actor. */
    private String howToAcknowledge(String annotation, List<String> names) {
        return verb == Verb.KEEPS || evolution.declarations().find(read, "").isPresent()
                ? "add " + annotation(annotation, names) + " to " + label()
                : "add "
                        + annotation(
                                annotation,
                                names.stream()
                                        .map(each -> className() + "." + each)
                                        .toList())
                        + " to " + evolution.label();
    }

    private Optional<Origin> unpersistedField(String name) {
        return verb == Verb.KEEPS ? evolution.declarations().find(evolution.className(), name) : Optional.empty();
    }

    private Origin origin() {
        return verb == Verb.KEEPS ? evolution.origin() : evolution.origin(read);
    }

    private String label() {
        return verb == Verb.KEEPS
                ? evolution.label()
                : evolution.labelOf(SchemaType.parse(read).name());
    }

    /** Returns the name by which an annotation on the actor refers to the type. */
    private String className() {
        return SchemaType.labelOf(SchemaType.parse(read).name());
    }

    private static List<String> names(List<Fact> parts) {
        return parts.stream().map(Fact::name).distinct().toList();
    }
}
