package dev.casty.processor.evolution;

import dev.casty.processor.model.ProjectionModel;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.ProjectionFacts;
import dev.casty.processor.schema.Schema;
import dev.casty.processor.schema.Verb;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a projection keeps what its stored position belongs to: its name and its emitters.
 *
 * @param recorded the facts in the schema file
 * @param file the name of the schema file, for use in messages
 * @param mayBeShared whether the file may also describe modules that this compilation can't see
 */
public record ProjectionRule(
        ProjectionModel projection, Schema recorded, DeclarationLookup declarations, String file, boolean mayBeShared) {

    /** Returns the changes after which the projection can't continue from its position. */
    public List<Violation> incompatibilities() {
        return Stream.concat(renamed().stream(), removedEmitter().stream()).toList();
    }

    /** Returns whether the file lists the projection. A valid file need not. */
    public boolean isRecorded() {
        return recorded.hasSubject(subject());
    }

    /** Returns the error for what the file lacks about a projection that it lists. */
    public List<Violation> omissions() {
        var missing = ProjectionFacts.of(projection).missingIn(recorded);
        if (missing.isEmpty() || !isRecorded()) {
            return List.of();
        }
        boolean hasNewEmitter = missing.stream().anyMatch(each -> !follows(recorded, each.name()));
        return List.of(violation(
                        Code.SCHEMA_OUT_OF_DATE,
                        file + " does not list the new " + (hasNewEmitter ? "emitter" : "class") + " of the projection "
                                + projection.name() + " yet")
                .because(missing.stream().map(each -> "new: " + each).toList())
                .help("compile once with -Acasty.schema.update=true, and commit " + file
                        + (hasNewEmitter ? ". Only a rebuild applies the emitter's earlier events" : "")));
    }

    private Optional<Violation> renamed() {
        return recorded.facts().stream()
                .filter(each -> ProjectionFacts.nameIn(each).isPresent()
                        && !each.subject().equals(subject()))
                .filter(each -> (each.type().equals(className()) || mayBePredecessor(each)) && isOrphan(each))
                .findFirst()
                .map(this::renamed);
    }

    /** In a shared file, a projection that can't be found usually belongs to another module. */
    private boolean mayBePredecessor(Fact other) {
        return !isRecorded()
                && follows(ProjectionFacts.of(projection), other.name())
                && (!mayBeShared
                        || ActorRenameCheck.packageOf(other.type()).equals(ActorRenameCheck.packageOf(className())));
    }

    private boolean isOrphan(Fact other) {
        var classes = recorded.of(other.subject()).stream().map(Fact::type).toList();
        return !declarations.hasProjection(ProjectionFacts.nameIn(other).orElseThrow(), classes);
    }

    private Violation renamed(Fact former) {
        var name = ProjectionFacts.nameIn(former).orElseThrow();
        return violation(
                        Code.CHANGED_PROJECTION,
                        projection.declaration().label() + " is the projection " + projection.name() + ", and " + name
                                + " no longer exists")
                .because(
                        "the position is stored under the name, so a renamed projection would apply all events again",
                        file + ": " + former)
                .help(
                        "if it was renamed, keep the name \"" + name + "\";",
                        "otherwise remove " + name + " from the database, and delete its lines from " + file);
    }

    private Optional<Violation> removedEmitter() {
        var current = ProjectionFacts.of(projection);
        return recorded.of(subject()).stream()
                .filter(each -> !follows(current, each.name()))
                .findFirst()
                .map(each -> violation(
                                Code.CHANGED_PROJECTION,
                                "the projection " + projection.name() + " no longer has the emitter "
                                        + Fact.unescaped(each.name()))
                        .because("it would stop at that emitter's next event", file + ": " + each)
                        .help(
                                "keep the emitter, and list its events in @Ignores;",
                                "or delete the line from " + file
                                        + ", and rebuild the projection after the deployment"));
    }

    private boolean follows(Schema schema, String emitter) {
        return !schema.part(subject(), Verb.FOLLOWS, emitter).isEmpty();
    }

    private Violation violation(Code code, String summary) {
        return Violation.of(code, projection.declaration().origin(), summary);
    }

    private String subject() {
        return ProjectionFacts.subject(projection);
    }

    private String className() {
        return projection.declaration().name().reflectionName();
    }
}
