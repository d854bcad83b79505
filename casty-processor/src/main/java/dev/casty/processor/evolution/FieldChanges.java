package dev.casty.processor.evolution;

import dev.casty.processor.model.declaration.Origin;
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

    Optional<Violation> checkLosses() {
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
            violation = violation.help(renameAdvice(each).stream().toArray(String[]::new));
        }
        return Optional.of(violation.help(
                "to convert stored state, add a @Migrate method to " + evolution.label() + ";",
                "to discard the values, " + howToAcknowledge(DROPPED, names)));
    }

    /** Returns the advice to keep the old name, if a new part could hold the values of a lost one. */
    Optional<String> renameAdvice(Fact added) {
        var candidates = names(lost().stream()
                .filter(each -> new TypeComparison(evolution).areReadable(each.type(), added.type()))
                .toList());
        return candidates.stream()
                .findFirst()
                .map(first -> "if " + added.name() + " was called " + String.join(" or ", candidates)
                        + ", add @StableName(\"" + first + "\") to it;");
    }

    /** Reports new components that the constructor may not accept as null or zero. */
    Optional<Violation> checkDefaults() {
        var missing = evolution.added(written, read, verb).stream()
                .filter(each -> ContainerKind.of(SchemaType.parse(each.type())) != ContainerKind.OPTIONAL)
                .filter(each -> !isAcknowledged(DEFAULTED, each.name()))
                .filter(each -> !wasCheckedInSource(each))
                .filter(each -> evolution.declarations().mayRejectMissing(read, each.name()))
                .toList();
        var names = names(missing);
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

    /**
     * A class file doesn't show whether a constructor is explicit. An incremental build must not reject a component
     * that the full build accepted and recorded.
     */
    private boolean wasCheckedInSource(Fact component) {
        return evolution.declarations().find(read, "").isEmpty()
                && evolution.recorded().facts().contains(component);
    }

    private boolean isAcknowledged(String annotation, String name) {
        var onActor = evolution.declarations().acknowledged(evolution.className(), annotation);
        return verb == Verb.KEEPS
                ? onActor.contains(name)
                : evolution.declarations().acknowledged(read, annotation).contains(name)
                        || onActor.contains(label() + "." + name);
    }

    /** A type from a library can't be annotated, so the annotation goes on the actor. */
    private String howToAcknowledge(String annotation, List<String> names) {
        return verb == Verb.KEEPS || evolution.declarations().find(read, "").isPresent()
                ? "add " + annotation(annotation, names) + " to " + label()
                : "add "
                        + annotation(
                                annotation,
                                names.stream().map(each -> label() + "." + each).toList())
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
                : SchemaType.parse(SchemaType.parse(read).name()).label();
    }

    private static List<String> names(List<Fact> parts) {
        return parts.stream().map(Fact::name).distinct().toList();
    }
}
