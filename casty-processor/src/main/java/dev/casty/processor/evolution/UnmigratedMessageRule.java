package dev.casty.processor.evolution;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Migration;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.ActorFacts;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Schema;
import dev.casty.processor.schema.SchemaType;
import dev.casty.processor.schema.Verb;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the messages, events and behaviors that may have been stored before a migration, and that have a value like one
 * that the migration converts. Only the programmer knows whether such a value still means the same, and confirms it with
 * {@code sameMeaning}.
 */
public record UnmigratedMessageRule(ActorModel actor, Schema before, Schema now) {
    /** All numeric types are alike, because a change of unit often changes the type too. */
    private static final String NUMBER = "a number";

    private static final Set<String> NUMBERS = Set.of(
            "byte",
            "short",
            "int",
            "long",
            "float",
            "double",
            "Byte",
            "Short",
            "Integer",
            "Long",
            "Float",
            "Double",
            "BigInteger",
            "BigDecimal",
            "OptionalInt",
            "OptionalLong",
            "OptionalDouble");

    /** The types that have no unit or format to convert. */
    private static final Set<String> NEUTRAL =
            Set.of("boolean", "Boolean", "ref", "ActorRef", "UnionRef", "Recipient", SchemaType.NO_VALUE);

    private static final String EMITTED = "dev.casty.stream.Emitted";
    private static final String SAGA_API = "dev.casty.saga.";

    /** A value in a stored class, and the kind of its type. */
    private record Value(String label, String kind) {}

    /** Checks the migrations that the schema file doesn't record yet, against the classes that it does. */
    public static List<Violation> ofNewMigrations(Evolution evolution) {
        var actor = evolution.actor();
        int recorded = evolution.versions().current();
        return migrations(actor)
                .filter(each -> each.from() >= recorded)
                .flatMap(each -> new UnmigratedMessageRule(actor, evolution.recorded(), ActorFacts.ofJournal(actor))
                        .check(each).stream())
                .toList();
    }

    /** Checks the latest migration of an actor that no schema file describes, so that any of its classes may be old. */
    public static Optional<Violation> withoutSchema(ActorModel actor) {
        return migrations(actor)
                .filter(each -> each.from() == actor.stateVersion() - 1)
                .findFirst()
                .flatMap(each -> {
                    var facts = ActorFacts.ofJournal(actor);
                    return new UnmigratedMessageRule(actor, facts, facts).check(each);
                });
    }

    private static Stream<Migration> migrations(ActorModel actor) {
        return actor.durability() instanceof Durable durable ? durable.migrations().stream() : Stream.empty();
    }

    private Optional<Violation> check(Migration migration) {
        var inputs = ActorFacts.ofInputs(actor, migration);
        var converted = inputs.of(subject()).stream()
                .flatMap(each -> values(inputs, "", SchemaType.parse(each.type()), _ -> true, new HashSet<>()))
                .map(Value::kind)
                .collect(Collectors.toSet());
        var affected = new TreeMap<String, String>();
        now.of(subject()).stream()
                .filter(this::isOld)
                .forEach(part -> storedClass(part)
                        .filter(type -> !migration.sameMeaning().contains(className(type)) && !isOfCasty(type))
                        .ifPresent(type -> values(part, type)
                                .filter(each -> converted.contains(each.kind()))
                                .forEach(each -> affected.putIfAbsent(label(type), each.label()))));
        return affected.isEmpty()
                ? Optional.empty()
                : Optional.of(describe(migration, List.copyOf(affected.keySet()), List.copyOf(affected.values())));
    }

    /** A part is assumed to be old if the file has one that the actor lacks, because it may have been renamed. */
    private boolean isOld(Fact part) {
        return before.parts(subject(), part.verb()).stream()
                .anyMatch(each -> each.name().equals(part.name())
                        || now.part(subject(), part.verb(), each.name()).isEmpty());
    }

    private Optional<SchemaType> storedClass(Fact part) {
        var facts = switch (part.verb()) {
            case TAKES, FOLLOWS, EMITS, BECOMES -> List.of(part);
            case CALLS -> now.part(part.type(), Verb.TAKES, part.name());
            default -> List.<Fact>of();
        };
        return facts.stream()
                .findFirst()
                .map(each -> SchemaType.parse(each.type()))
                .map(each -> each.name().equals(EMITTED) && !each.arguments().isEmpty()
                        ? each.arguments().getFirst()
                        : each);
    }

    private boolean isOfCasty(SchemaType type) {
        return type.name().startsWith(SAGA_API)
                || (!actor.steps().isEmpty()
                        && type.name().startsWith(actor.name().reflectionName() + "$"));
    }

    /** Returns the old values in a class, and the numbers in its stored reply. */
    private Stream<Value> values(Fact part, SchemaType type) {
        var receiver = part.verb() == Verb.CALLS ? part.type() : subject();
        var reply = now.part(receiver, Verb.ANSWERS, part.name()).stream()
                .map(each -> SchemaType.parse(each.type()))
                .filter(each -> !isOfCasty(each))
                .flatMap(each -> values(now, "", each, this::isOldComponent, new HashSet<>()))
                .filter(each -> each.kind().equals(NUMBER))
                .map(_ -> new Value("the reply to " + label(type), NUMBER));
        return Stream.concat(values(now, label(type), type, this::isOldComponent, new HashSet<>()), reply);
    }

    private boolean isOldComponent(Fact component) {
        return !before.hasSubject(component.subject())
                || !before.part(component.subject(), component.verb(), component.name())
                        .isEmpty();
    }

    private static Stream<Value> values(
            Schema schema, String label, SchemaType type, Predicate<Fact> isIncluded, Set<String> visited) {
        var parts = schema.of(type.text()).stream()
                .filter(each -> each.verb() == Verb.HAS || each.verb() == Verb.PERMITS)
                .toList();
        if (!parts.isEmpty()) {
            return !visited.add(type.text())
                    ? Stream.empty()
                    : parts.stream()
                            .filter(each -> !each.isNothing() && isIncluded.test(each))
                            .flatMap(each -> values(
                                    schema,
                                    label + "." + each.name(),
                                    SchemaType.parse(each.type()),
                                    isIncluded,
                                    visited));
        }
        if (!type.arguments().isEmpty()) {
            return type.arguments().stream().flatMap(each -> values(schema, label, each, isIncluded, visited));
        }
        return NEUTRAL.contains(type.name())
                ? Stream.empty()
                : Stream.of(new Value(label, NUMBERS.contains(type.name()) ? NUMBER : type.text()));
    }

    private static String className(SchemaType type) {
        return type.name().replaceFirst("@.*", "");
    }

    /** Returns the class's name as it is written in the actor, if it is in the same package. */
    private String label(SchemaType type) {
        var name = className(type);
        var own = actor.name().reflectionName() + "$";
        return (name.startsWith(own) ? name.substring(own.length()) : name.substring(name.lastIndexOf('.') + 1))
                .replace('$', '.');
    }

    private Violation describe(Migration migration, List<String> classes, List<String> values) {
        return Violation.of(
                        Code.UNMIGRATED_MESSAGE,
                        migration.method().origin(),
                        migration.method().name() + " converts the fields of " + actor.label()
                                + ", but not stored values of " + NameList.format(values))
                .because(
                        "reminders, stashed messages, calls, dead letters, logged events and behaviors keep their"
                                + " values,",
                        "and so do the deliveries that other actors or an outbox have pending")
                .help(
                        "for a new meaning, such as another unit, add a new class and convert in the old class's"
                                + " handler;",
                        "then confirm in @Migrate that these classes mean the same as before:")
                .withSnippet(classes.stream()
                        .map(each -> each + ".class")
                        .collect(Collectors.joining(", ", "sameMeaning = {", "}")));
    }

    private String subject() {
        return ActorFacts.subject(actor);
    }
}
