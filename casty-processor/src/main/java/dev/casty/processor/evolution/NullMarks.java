package dev.casty.processor.evolution;

import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.type.Nullability;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Schema;
import dev.casty.processor.schema.SchemaType;
import dev.casty.processor.schema.Verb;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Records which Kotlin properties are nullable, as in {@code shop.Cart keeps notes: List<String?>?}, and checks that
 * they stay so. An unmarked type says nothing about null, so a file without marks remains up to date.
 */
public record NullMarks(Evolution evolution) {
    /** Returns the actor's current facts as an update writes them. */
    public Schema marked() {
        return new Schema(evolution.current().facts().stream().map(this::marked).toList());
    }

    /** Returns the marked facts that the file lacks. */
    public List<Fact> unrecorded() {
        return marked().without(evolution.current().facts()).missingIn(evolution.recorded());
    }

    /** Returns a schema without its marks. */
    public static Schema unmarked(Schema schema) {
        return new Schema(schema.facts().stream()
                .map(each -> withType(each, each.type().replace(SchemaType.NULLABLE, "")))
                .toList());
    }

    private Fact marked(Fact fact) {
        if (fact.isNothing() || (fact.verb() != Verb.KEEPS && fact.verb() != Verb.HAS)) {
            return fact;
        }
        var holder = fact.verb() == Verb.KEEPS ? evolution.className() : fact.subject();
        return withType(
                fact,
                text(SchemaType.parse(fact.type()), evolution.declarations().nullability(holder, fact.name())));
    }

    private static Fact withType(Fact fact, String type) {
        return new Fact(fact.subject(), fact.verb(), fact.name(), type);
    }

    private static String text(SchemaType type, Nullability declared) {
        var arguments = IntStream.range(0, type.arguments().size())
                .mapToObj(each -> text(type.arguments().get(each), declared.argument(each)))
                .collect(Collectors.joining(","));
        var text = type.name().equals(SchemaType.ARRAY)
                ? arguments + SchemaType.ARRAY
                : arguments.isEmpty() ? type.text() : type.name() + "<" + arguments + ">";
        return declared.isNullable() ? text + SchemaType.NULLABLE : text;
    }

    /**
     * Checks that a property still accepts the nulls that may have been stored for it.
     *
     * @param holder the class that reads the stored part now
     * @param what the part's name, for use in messages
     */
    Optional<Violation> check(Fact stored, String holder, String what, Origin origin) {
        if (!stored.type().contains(SchemaType.NULLABLE)) {
            return Optional.empty();
        }
        var written = SchemaType.parse(stored.type());
        var read = evolution.declarations().nullability(holder, stored.name());
        if (!losesNull(written, read)) {
            return Optional.empty();
        }
        var subject = written.isNullable() && read.rejectsNull() ? what : "a type argument of " + what;
        return Optional.of(Violation.of(
                        Code.UNREADABLE_TYPE, origin, subject + " is not nullable, but stored data may contain null")
                .because("a default value does not replace a stored null", evolution.quoted(stored))
                .help(
                        evolution.declarations().isOperation(holder)
                                ? "keep the type nullable, also in the behaviors;"
                                : "keep the type nullable, or replace the nulls in a @Migrate method that takes the"
                                        + " nullable type;",
                        "if no stored value is null, delete the line from " + evolution.file()));
    }

    private static boolean losesNull(SchemaType written, Nullability read) {
        return (written.isNullable() && read.rejectsNull())
                || IntStream.range(0, written.arguments().size())
                        .anyMatch(each -> losesNull(written.arguments().get(each), read.argument(each)));
    }
}
