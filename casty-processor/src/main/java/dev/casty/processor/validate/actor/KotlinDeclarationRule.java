package dev.casty.processor.validate.actor;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.KotlinProblem;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/**
 * Generated Java code can use every handler, hook and durable property of a Kotlin actor. This rule runs before the
 * others, which see only kapt's stubs and would report misleading follow-up errors.
 */
public final class KotlinDeclarationRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.kotlinProblems().stream().flatMap(KotlinDeclarationRule::violation);
    }

    private static Stream<Violation> violation(KotlinProblem problem) {
        return switch (problem.kind()) {
            case SUSPEND ->
                unusable(
                        problem,
                        "is a suspend function, which Casty cannot call",
                        "remove suspend; a handler may block, so it can call runBlocking { ... };",
                        "to reply later, return a CompletionStage, for example from scope.future { ... }");
            case MANGLED_FUNCTION ->
                unusable(
                        problem,
                        "takes or returns a value class, which hides it from Java",
                        "use a data class or the wrapped type; instead of returning a Result, throw the exception;",
                        "for an @OnResult method, import dev.casty.Result");
            case HIDDEN_FUNCTION ->
                unusable(
                        problem,
                        "is not visible to Java",
                        "give it a name that is a Java identifier, or set one with @JvmName; remove any @JvmSynthetic");
            case INTERNAL_OPERATION ->
                unusable(
                        problem,
                        "is internal, so the name that is called and stored would depend on the module's name",
                        "make it public, or set its name with @JvmName");
            case UNNAMED_ARGUMENT ->
                unusable(
                        problem,
                        "has an argument that Java cannot name",
                        "give each parameter a name that is a Java identifier, and turn a receiver into a parameter");
            case OVERLOADED_OPERATION ->
                unusable(
                        problem,
                        "has @JvmOverloads, but an operation cannot be overloaded",
                        "remove @JvmOverloads; to omit an argument, declare an extension function on the ref");
            case HIDDEN_PROPERTY ->
                unusable(
                        problem,
                        "is not visible to Java, so it cannot be persisted",
                        "give it a name that is a Java identifier, and remove any @JvmSynthetic;",
                        "if it is not state, name it in @Durable(exclude = [...])");
            case VALUE_PROPERTY ->
                unusable(
                        problem,
                        "has the value class " + problem.detail() + " as its type, so it cannot be persisted",
                        "use a type that is not a value class;",
                        "if it is not state, annotate it with @Transient");
            case VALUE_CONSTRUCTOR ->
                unusable(
                        problem,
                        "takes the value class " + problem.detail() + ", which hides its constructor from Java",
                        "use a type that is not a value class");
            case OBJECT ->
                unusable(
                        problem,
                        "is an object, but every actor needs its own instance",
                        "declare it with class instead of object");
            case UNRESOLVED_TYPE -> Stream.of(unresolved(problem));
            case UNREADABLE_METADATA ->
                unusable(
                        problem,
                        "has Kotlin metadata that cannot be read: " + problem.detail(),
                        "use the unmodified casty-processor jar, in a version that supports your Kotlin compiler");
            case UNKNOWN_ANNOTATIONS,
                    HIDDEN_ANNOTATIONS,
                    DELEGATION,
                    SHARED_STATE,
                    INFERRED_RESULT,
                    MUTABLE_CONFIGURATION,
                    PROVIDED_DEFAULT -> Stream.empty();
        };
    }

    private static Stream<Violation> unusable(KotlinProblem problem, String predicate, String... help) {
        return Stream.of(Violation.of(Code.UNUSABLE_KOTLIN, problem.origin(), problem.subject() + " " + predicate)
                .help(help));
    }

    private static Violation unresolved(KotlinProblem problem) {
        return Violation.of(
                        Code.UNRESOLVED_BY_KAPT,
                        problem.origin(),
                        "kapt cannot resolve the type of " + problem.detail() + " of " + problem.subject()
                                + "; generated types need kapt's option correctErrorTypes")
                .help(
                        "in Maven, add <correctErrorTypes>true</correctErrorTypes> to the configuration of kapt;",
                        "in Gradle, add kapt { correctErrorTypes = true };",
                        "if the option is already set, declare the type explicitly instead of letting Kotlin infer it");
    }
}
