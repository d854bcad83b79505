package dev.casty.processor.evolution;

import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.ActorFacts;
import java.util.ArrayList;
import java.util.List;

/** Runs all compatibility rules for one actor against the schema file. */
public final class SchemaRules {
    private SchemaRules() {}

    /**
     * Checks one actor.
     *
     * @param mayBeShared whether the file may also describe modules that this compilation can't see
     */
    public static Findings check(Evolution original, boolean mayBeShared) {
        var downgrade = MigrationRule.downgrade(original);
        if (downgrade.isPresent()) {
            return new Findings(List.of(downgrade.get()), List.of(), List.of());
        }
        var stranded = SagaRule.check(original);
        if (!stranded.isEmpty()) {
            return new Findings(stranded, List.of(), List.of());
        }
        var changedKeys = StableKeyRule.check(original);
        if (!changedKeys.isEmpty()) {
            return new Findings(changedKeys, List.of(), List.of());
        }
        var known = original.versions().advancedTo(original.actor().stateVersion());
        var evolution = original.with(known, original.current(), original.file());
        var incompatibilities = new ArrayList<Violation>();
        var risks = new ArrayList<Violation>();
        var types = new TypeComparison(evolution);
        new StateRule(evolution, types).check().forEach(incompatibilities::add);
        new RouteRule(evolution).check().forEach(incompatibilities::add);
        new ScheduleNameRule(evolution).check().forEach(incompatibilities::add);
        new ResultHandlerRule(evolution, types).check().forEach(incompatibilities::add);
        // An actor without facts has no messages or arguments that leave the process.
        if (evolution.current().hasSubject(evolution.subject())) {
            new MessageRule(evolution, types).check().forEach(incompatibilities::add);
            new FollowedTypeRule(evolution, types).check().forEach(incompatibilities::add);
            new EventRule(evolution, types).check().forEach(incompatibilities::add);
            new ConstructorRule(evolution, types).check().forEach(incompatibilities::add);
        }
        types.finish(incompatibilities, risks);
        new MigrationRule(evolution, incompatibilities, risks).check();
        new ActorRenameCheck(evolution, mayBeShared).check().ifPresent(risks::add);
        var required = evolution.with(
                known, ActorFacts.required(original.actor(), original.isClustered(), known), original.file());
        return new Findings(
                incompatibilities, risks, new UpToDateRule(required).check().toList());
    }

    /** Returns the other classes with the actor's stable name, if the actor declares that there may be any. */
    public static List<String> classesWithSameName(Evolution evolution) {
        if (!evolution.actor().mayShareNames()) {
            return List.of();
        }
        return evolution.actorsNamed(evolution.subject()).stream()
                .filter(each -> !each.equals(evolution.className()))
                .toList();
    }
}
