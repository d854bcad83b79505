package dev.casty.processor.validate;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.KotlinProblem;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.KotlinType.Derived;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.actor.ProvidedParameterRule;
import java.util.List;
import java.util.stream.Stream;

/** Finds Kotlin constructs that may lose state. They are warnings because correct programs use them too. */
public record KotlinWarnings(ActorModel actor) {

    /** Returns the warnings for an actor without errors. */
    public static List<Violation> of(ActorModel actor) {
        var warnings = new KotlinWarnings(actor);
        return Stream.concat(
                        actor.kotlinProblems().stream().flatMap(KotlinWarnings::warning),
                        actor.types().kotlin().isEmpty() ? Stream.empty() : warnings.derivedProperties())
                .toList();
    }

    /** A message may never be serialized, so its properties are reported only if the run-time check misses them. */
    private Stream<Violation> derivedProperties() {
        var messages = actor.protocol().messages().stream().flatMap(each -> Stream.of(each.type(), each.reply()));
        return Stream.concat(
                state().flatMap(each -> derivedIn(each, true)), messages.flatMap(each -> derivedIn(each, false)));
    }

    private Stream<TypeName> state() {
        if (!(actor.durability() instanceof Durable durable)) {
            return Stream.empty();
        }
        var fields = Stream.concat(durable.persisted().stream(), durable.behaviorFields());
        return Stream.concat(fields.map(Field::type), durable.saves().stream().map(Method::returnType));
    }

    private Stream<Violation> derivedIn(TypeName root, boolean isState) {
        return actor.serializability().serializedTypes(root).stream()
                .flatMap(type -> actor.types().dataClass(type).stream()
                        .flatMap(data -> data.derived().stream())
                        .filter(each -> !each.isVerified(actor.types()) || (isState && !each.isInherited()))
                        .map(each -> derived(type, each)));
    }

    private Violation derived(TypeName type, Derived property) {
        return Violation.of(
                        Code.RECOMPUTED_PROPERTY,
                        property.origin(),
                        TypeNames.of(TypeNames.erased(type)) + "." + property.name()
                                + " is not serialized; its initializer runs again when the value is read")
                .because(
                        property.isVerified(actor.types())
                                ? "serialization fails if the initializer returns a different value"
                                : "Casty cannot check that the initializer returns the same value")
                .help(
                        "if it is state, move it to the primary constructor;",
                        "if it is derived from other properties, annotate it with "
                                + (property.isDelegated() ? "@delegate:Transient" : "@Transient"));
    }

    private static Stream<Violation> warning(KotlinProblem problem) {
        return switch (problem.kind()) {
            case DELEGATION ->
                Stream.of(Violation.of(
                                Code.RECOMPUTED_PROPERTY,
                                problem.origin(),
                                problem.subject() + " delegates an interface to an object that is not serialized")
                        .help(
                                "if the delegate has state, keep it in a serialized property;",
                                "otherwise annotate the class with " + suppression(Code.RECOMPUTED_PROPERTY)));
            case SHARED_STATE ->
                Stream.of(Violation.of(
                                Code.RECOMPUTED_PROPERTY,
                                problem.origin(),
                                problem.subject() + " is not serialized; it belongs to an object or enum constant")
                        .because("like a static field in Java, it is shared by the whole process")
                        .help(
                                "if it is state, move it to a data class;",
                                "otherwise make it a val of a read-only type, or annotate it with "
                                        + problem.detail()));
            case MUTABLE_CONFIGURATION ->
                Stream.of(Violation.of(
                                Code.UNPERSISTED_CHANGE,
                                problem.origin(),
                                problem.subject() + " is not persisted, so a restart loses any changes to its contents")
                        .because(
                                "a val with the name and type of a constructor parameter is configuration",
                                problem.detail())
                        .help(
                                "if it is state, declare it as @JvmField var;",
                                "otherwise give it a read-only type, or annotate it with @Transient"));
            case PROVIDED_DEFAULT -> Stream.of(ProvidedParameterRule.unusedDefault(Code.UNUSABLE_KOTLIN, problem));
            case INFERRED_RESULT ->
                Stream.of(Violation.of(
                                Code.UNRESOLVED_BY_KAPT,
                                problem.origin(),
                                "kapt cannot infer the result type of " + problem.subject() + " from a generated type")
                        .because("the reply type becomes Any, and the generated code does not compile if it is Unit")
                        .help("declare the result type, or use a block body"));
            case HIDDEN_ANNOTATIONS ->
                Stream.of(Violation.of(
                                Code.UNUSABLE_KOTLIN,
                                problem.origin(),
                                "Casty ignores the annotations of " + problem.subject() + ", including a @StableName")
                        .because("before Kotlin 2.4 they are on the constructor, which takes a value class and is"
                                + " therefore not visible to Java")
                        .help(
                                "write @field: before each of Casty's annotations, as in @field:StableName;",
                                "if none is Casty's, annotate the class with " + suppression(Code.UNUSABLE_KOTLIN)));
            case UNKNOWN_ANNOTATIONS ->
                Stream.of(Violation.of(
                                Code.UNUSABLE_KOTLIN,
                                problem.origin(),
                                problem.subject() + " is not visible to Java, so Casty ignores its annotations")
                        .because("compilers before Kotlin 2.4 do not record which annotations it has")
                        .help(
                                "if it is a handler or hook, use no value class in its signature and give it a Java"
                                        + " name;",
                                "otherwise annotate the class with " + suppression(Code.UNUSABLE_KOTLIN)));
            default -> Stream.empty();
        };
    }

    private static String suppression(Code code) {
        return "@SuppressWarnings(\"" + code + "\")";
    }
}
