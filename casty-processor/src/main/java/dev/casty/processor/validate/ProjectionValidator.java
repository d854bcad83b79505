package dev.casty.processor.validate;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ProjectionModel;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Checks that a projection can be called, and that it has exactly one handler for each event that it doesn't ignore. */
public final class ProjectionValidator {
    private static final int MAX_PARTITIONS = 64;

    /** The class that has each name in this compilation. */
    private final Map<String, ClassName> names = new HashMap<>();

    public List<Violation> validate(ProjectionModel projection) {
        var violations = new ArrayList<Violation>();
        checkClass(projection, violations);
        if (violations.isEmpty()) {
            projection.handlers().forEach(each -> check(projection, each, violations));
            projection.resets().forEach(each -> checkReset(projection, each, violations));
            projection.events().forEach(each -> check(projection, each, violations));
            projection.events().forEach(each -> checkKey(projection, each, violations));
        }
        return violations;
    }

    /** Warns of partitions that would have no effect. */
    public static List<Violation> warnings(ProjectionModel projection) {
        if (projection.partitions() == 1
                || projection.emitters().size() == 1
                || !projection.partitionBy().isEmpty()) {
            return List.of();
        }
        var declaration = projection.declaration();
        return List.of(Violation.about(
                        Code.UNUSED_PARTITIONS,
                        declaration,
                        "runs as one partition, because it has several emitters and no partition key")
                .help(
                        "name the key that related events share, as in partitionBy = \"customer\",",
                        "or use partitionBy = Projection.EMITTER if the events of different actors are independent"));
    }

    private static void checkKey(ProjectionModel projection, ProjectionModel.Event event, List<Violation> violations) {
        if (!projection.hasNamedKey() || event.handlers().isEmpty()) {
            return;
        }
        var key = projection.partitionBy();
        BiConsumer<String, String> report = (reason, help) -> violations.add(Violation.of(
                        Code.INVALID_PARTITION_KEY,
                        projection.declaration().origin(),
                        event.name().simpleName() + " cannot be partitioned by " + key + ": " + reason)
                .help(help));
        switch (event.key()) {
            case MISSING ->
                report.accept(
                        "it has no such component, and its emitter is not @Keyed(\"" + key + "\")",
                        "use a key that every handled event has, or one partition");
            case COMPOSITE ->
                report.accept(
                        "its emitter's key has several parts, so it equals no component of another event",
                        "give the events a component with another name, or use Projection.EMITTER or one partition");
            case UNSUPPORTED_TYPE ->
                report.accept("the component has an unsupported type", "use a String, int, long or UUID");
            case SENSITIVE ->
                report.accept(
                        "the component is @Sensitive, so an erasure would move the event to another partition",
                        "use an id that is never erased");
            case EMITTER, COMPONENT -> {}
        }
    }

    private void checkClass(ProjectionModel projection, List<Violation> violations) {
        var declaration = projection.declaration();
        BiConsumer<String, String> report = (reason, help) -> violations.add(
                Violation.about(Code.INVALID_PROJECTION, declaration, "cannot be a projection: " + reason)
                        .help(help));
        var namesake = names.computeIfAbsent(projection.name(), _ -> declaration.name());
        if (declaration.effectiveVisibility() == Visibility.PRIVATE
                || !declaration.typeParameters().isEmpty()) {
            report.accept("it is private or generic", "declare it without private and without type parameters");
        } else if (!projection.name().matches("[A-Za-z][A-Za-z0-9._-]{0,63}")) {
            report.accept(
                    "its name is \"" + projection.name() + "\"",
                    "use a letter, followed by up to 63 ASCII letters, digits, dots, underscores and hyphens");
        } else if (!namesake.equals(declaration.name())) {
            report.accept(
                    namesake.simpleName() + " has the same name, so they would share one position",
                    "give each projection its own name");
        } else if (projection.partitions() < 1 || projection.partitions() > MAX_PARTITIONS) {
            report.accept("partitions is " + projection.partitions(), "use a number from 1 to " + MAX_PARTITIONS);
        } else if (projection.batchSize() < 1 || projection.batchSize() > ProjectionModel.MAX_BATCH_SIZE) {
            report.accept(
                    "batchSize is " + projection.batchSize(),
                    "use a number from 1 to " + ProjectionModel.MAX_BATCH_SIZE);
        } else if (projection.emitters().isEmpty()) {
            report.accept("it has no emitters", "list the actor classes whose events it takes");
        }
        projection.emitters().stream()
                .filter(each -> !each.isLogged())
                .forEach(each -> report.accept(
                        each.name().simpleName() + " doesn't log its events",
                        "annotate " + each.name().simpleName() + " with @Emits and @EventLog"));
    }

    private static void check(ProjectionModel projection, ProjectionModel.Handler handler, List<Violation> violations) {
        var method = handler.method();
        if (handler.event() == null || !isCallable(method)) {
            violations.add(Violation.of(
                            Code.INVALID_PROJECTION,
                            method.origin(),
                            method.name() + " cannot be a handler of a projection")
                    .help(
                            "declare a void method that is not private, static or generic, and takes an event or a"
                                    + " Logged event,",
                            "and optionally a java.sql.Connection; its @On names no class"));
        } else if (projection.events().stream()
                .noneMatch(each -> each.handlers().contains(handler))) {
            violations.add(Violation.of(
                            Code.UNPROJECTED_EVENT,
                            method.origin(),
                            method.name()
                                    + " is never called, because no event of the projection's emitters reaches it")
                    .help("add the class that emits " + TypeNames.of(handler.event())
                            + " to the annotation, or remove the handler"));
        }
    }

    private static boolean isCallable(Method method) {
        return method.callable() && method.returnType().equals(TypeName.VOID);
    }

    private static void checkReset(ProjectionModel projection, Method reset, List<Violation> violations) {
        if (reset != projection.resets().getFirst()
                || !isCallable(reset)
                || !reset.parameters().stream().allMatch(ProjectionModel::isConnection)) {
            violations.add(Violation.of(
                            Code.INVALID_PROJECTION,
                            reset.origin(),
                            reset.name() + " cannot be the @OnRebuild method of a projection")
                    .help("declare one void method that is not private, static or generic, and optionally"
                            + " takes a java.sql.Connection"));
        }
    }

    private static void check(ProjectionModel projection, ProjectionModel.Event event, List<Violation> violations) {
        var label = event.name().simpleName();
        var declaration = projection.declaration();
        if (!event.isVisible()) {
            violations.add(Violation.about(Code.UNPROJECTED_EVENT, declaration, "cannot access the event " + label)
                    .help("make " + label + " public, or move the projection to its package"));
        } else if (event.handlers().isEmpty() && !event.isIgnored()) {
            violations.add(Violation.about(Code.UNPROJECTED_EVENT, declaration, "has no handler for the event " + label)
                    .help("add an @On method that takes " + label + " or Logged<" + label
                            + ">, or list it in @Ignores"));
        } else if (event.handlers().size() > 1) {
            var second = event.handlers().get(1).method();
            violations.add(Violation.of(
                            Code.UNPROJECTED_EVENT,
                            second.origin(),
                            event.handlers().getFirst().method().name() + " and " + second.name()
                                    + " both handle the event " + label)
                    .help("keep one handler for each event"));
        }
    }
}
