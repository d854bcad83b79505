package dev.casty.processor.model;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import dev.casty.processor.model.StepEffects.Trait;
import dev.casty.processor.model.SupervisionModel.DurationText;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.ProvidedParameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a {@code @Saga} class.
 *
 * @param actor the name of the actor class to generate
 * @param refusals the class literals of the exceptions that it declares as refusals
 * @param annotations the annotations that the actor class takes over
 * @param unannotated the methods that no annotation of Casty gives a role, which include the undo and when methods
 * @param statusMethods the names of the abstract methods that return the saga's status
 * @param memberNames the names of all fields, methods and nested classes, including inherited ones
 * @param reservedMethods its methods that have the signature of one that the generated actor must implement
 * @param qualifiers the annotations by which a container selects the value of a {@code @Provided} parameter
 * @param steps the {@code @Step}, {@code @Await} and {@code @Sleep} methods in source order
 */
public record SagaModel(
        Declaration declaration,
        ClassName actor,
        String stableName,
        ClassName context,
        boolean isFinal,
        List<CodeBlock> refusals,
        List<AnnotationSpec> annotations,
        List<Constructor> constructors,
        List<SagaMethod> starts,
        List<Step> steps,
        List<SagaMethod> ends,
        List<SagaMethod> unannotated,
        List<String> statusMethods,
        Set<String> fieldNames,
        Set<String> memberNames,
        List<ReservedMethod> reservedMethods,
        Map<Origin, List<AnnotationSpec>> qualifiers,
        boolean resolved,
        Set<String> warnings) {
    public static final ClassName STEP_ID = ClassName.get("dev.casty.saga", "StepId");
    public static final ClassName STATUS = ClassName.get("dev.casty.saga", "SagaStatus");
    public static final ClassName RESOLVE = ClassName.get("dev.casty.saga", "Resolve");

    /** The stored name of the generated field with the saga's position. The runtime and the dashboard look it up. */
    public static final String PROGRESS = "sagaProgress";

    /** The stored name of the generated field with the callers that wait for the result. */
    public static final String WAITERS = "sagaWaiters";

    /** The annotation of a step. The names of the constants are stored in schema files. */
    public enum Kind {
        STEP,
        AWAIT,
        SLEEP;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public String annotation() {
            return name().charAt(0) + word().substring(1);
        }
    }

    /**
     * A method that the generated actor calls. A parameter with the role {@code ARGUMENT} is a {@code StepId}.
     *
     * @param settings its {@code @Retry} and {@code @Limit}
     */
    public record SagaMethod(Method method, List<ProvidedParameter> provided, List<AnnotationSpec> settings) {
        public List<Parameter> messages() {
            return method.parameters(Parameter.Role.MESSAGE);
        }
    }

    /**
     * A method with the signature of one in {@code SagaActor}.
     *
     * @param signature its name and parameter types, as in {@code sagaTimeout(String)}
     * @param isOverridable whether the generated method compiles, and replaces it
     */
    public record ReservedMethod(String signature, boolean isOverridable, Origin origin) {}

    /** The name of another method, and the methods that have it. */
    public record Reference(String name, List<SagaMethod> candidates, Origin origin) {}

    /**
     * A summary of the source of a {@code when} method and of the methods that it calls.
     *
     * @param checksum covers everything but comments and string literals; empty if the source is unavailable
     * @param readsProgress whether it asks which steps the saga has completed
     */
    public record ConditionCode(String checksum, boolean readsProgress) {
        public static final ConditionCode NONE = new ConditionCode("", false);
    }

    /**
     * The properties of a step that follow from declarations alone.
     *
     * @param reachesActors whether a parameter or a field leads to actors
     * @param requests whether its external work outlasts the refusal of its calls
     * @param takesService whether one of its parameters is a service, which may be only a lookup
     * @param hasAbstractService whether it has a service whose type doesn't show whether that uses actors
     */
    public record Contract(boolean reachesActors, boolean requests, boolean takesService, boolean hasAbstractService) {}

    /**
     * A step with its stable name.
     *
     * @param replacedBy the value of {@code @Retired(replacedBy = ...)}, or an empty string
     */
    public record Step(
            String name,
            Kind kind,
            SagaMethod body,
            @Nullable Reference undo,
            @Nullable Reference when,
            @Nullable DurationText timeout,
            boolean isOptional,
            boolean isPointOfNoReturn,
            boolean trustsRefusal,
            boolean isRetired,
            String replacedBy,
            StepEffects effects,
            StepEffects undoEffects,
            ConditionCode conditionCode,
            Contract contract) {
        /** The value of {@code Retired.NOTHING}. */
        public static final String NOTHING = "-";

        /** Returns the stable name of the step that takes over the work of this retired step. */
        public Optional<String> replacement() {
            return Optional.of(replacedBy).filter(each -> !each.isEmpty() && !each.equals(NOTHING));
        }

        public boolean isReplacedBy(Step other) {
            return replacedBy.equals(other.name);
        }

        /** Returns whether every new saga that gets this far runs the step. */
        public boolean isAlwaysRun() {
            return when == null && !isRetired;
        }

        public boolean lacksUndo() {
            return kind == Kind.STEP && undo == null;
        }

        /** Returns whether a saga can't be undone after this step, by declaration or for lack of an undo method. */
        public boolean isFinal() {
            return isPointOfNoReturn || (lacksUndo() && !isOptional);
        }

        /** Returns whether it seems to make a request to a service that it doesn't declare, and that a refusal of its calls would leave. */
        public boolean hasUndeclaredRequest() {
            if (contract.requests() || trustsRefusal || !(contract.takesService() || effects.has(Trait.USES_SERVICE))) {
                return false;
            } else if (undo == null) {
                return !isOptional && effects.has(Trait.MAY_MAKE_REQUEST);
            }
            boolean addressesOthers = undoEffects.receivers().isEmpty()
                    ? undoEffects.has(Trait.MESSAGES_ACTORS)
                    : !effects.receivers().containsAll(undoEffects.receivers());
            boolean undoesMoreThanCalls = addressesOthers
                    || undoEffects.has(Trait.ASKS)
                    || undoEffects.has(Trait.USES_SERVICE)
                    || undoEffects.has(Trait.MAY_MAKE_REQUEST);
            return undoesMoreThanCalls
                    && (effects.has(Trait.MAY_MAKE_REQUEST) || undoEffects.has(Trait.MAY_MAKE_REQUEST));
        }

        public boolean sharesConditionWith(Step other) {
            return when != null && other.when != null && when.name().equals(other.when.name());
        }

        public String identifier() {
            return SagaModel.identifier(name);
        }

        public Origin origin() {
            return body.method().origin();
        }
    }

    /** Returns the name of a step as part of a generated identifier. */
    public static String identifier(String step) {
        return Character.toUpperCase(step.charAt(0)) + step.substring(1);
    }

    /** Returns the final steps that can be the first one that a new saga runs. */
    public static List<Step> pointsOfNoReturn(List<Step> steps) {
        var points = new ArrayList<Step>();
        for (var each : steps) {
            if (!each.isRetired() && each.isFinal() && points.stream().noneMatch(Step::isAlwaysRun)) {
                points.add(each);
            }
        }
        return points;
    }

    public boolean isAnnotated(String simpleName) {
        return annotations.stream()
                .anyMatch(each -> each.type() instanceof ClassName name
                        && name.simpleName().equals(simpleName));
    }

    /** Returns a name for a member of the generated actor that neither hides nor overrides one of the saga. */
    public String freeName(String preferred) {
        return memberNames.contains(preferred) ? freeName(preferred + "_") : preferred;
    }

    /** Returns a name for a field of the generated actor that hides no field of the saga. */
    public String freeFieldName(String preferred) {
        return fieldNames.contains(preferred) ? freeFieldName(preferred + "_") : preferred;
    }

    /** Returns every method that may have {@code @Provided} parameters. */
    public Stream<SagaMethod> methods() {
        return Stream.concat(
                starts.stream(),
                steps.stream()
                        .flatMap(each -> Stream.concat(
                                Stream.of(each.body()),
                                Stream.ofNullable(each.undo()).flatMap(undo -> undo.candidates().stream()))));
    }
}
