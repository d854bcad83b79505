package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.durable.effects.saga.SagaState.Completed;
import dev.casty.runtime.durable.effects.saga.SagaState.Replacements;
import dev.casty.spi.SagaStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The steps of a saga in the running release.
 *
 * @param saga the saga's path, for error messages
 * @param lacksStepAfter whether another running release has a step that this one lacks, directly after the named step, or
 *     at the start for an empty name
 */
record SagaPlan(String saga, List<SagaStep> steps, Predicate<String> lacksStepAfter) {
    Optional<SagaStep> find(String name) {
        for (var each : steps) {
            if (each.name().equals(name)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    SagaStep step(String name) {
        return steps.get(indexOf(name));
    }

    /**
     * Returns the position of a step, or that of the end for an empty name. An unknown step fails the handler, which is
     * retried until a release that has the step runs it.
     */
    int indexOf(String name) {
        for (int at = 0; at <= steps.size(); at++) {
            if (nameAt(at).equals(name)) {
                return at;
            }
        }
        throw new IllegalStateException(saga + " can't continue, because this release has no step " + name);
    }

    String nameAt(int index) {
        return index < steps.size() ? steps.get(index).name() : "";
    }

    boolean hasUndo(String name) {
        return find(name).filter(each -> each.undo() != null).isPresent();
    }

    boolean needsUndo(Completed step) {
        return step.owesUndo() || hasUndo(step.step());
    }

    // ---- retired steps and their replacements

    /** Whether a saga that reaches a step runs it, provided that its condition holds. */
    boolean applies(SagaStep step, SagaState state) {
        var decided = state.replacements();
        if (versionsOf(step).stream().anyMatch(each -> isSettled(each, state))) {
            return false;
        } else if (!step.isRetired()) {
            return true;
        }
        var latest = latestVersionOf(step);
        return latest.isRetired()
                ? decided.promised().contains(step.name())
                : indexOf(latest.name()) < indexOf(step.name());
    }

    private static boolean isSettled(String name, SagaState state) {
        return state.replacements().settled().contains(name)
                || state.completed().stream().anyMatch(each -> each.step().equals(name));
    }

    /** Returns the decisions of a saga that has reached a step, and has begun or skipped it. */
    Replacements after(SagaStep step, SagaState state) {
        var versions = versionsOf(step);
        var settled = new TreeSet<>(state.replacements().settled());
        var promised = new TreeSet<>(state.replacements().promised());
        var latest = latestVersionOf(step);
        promised.remove(step.name());
        if (versions.size() > 1 && applies(step, state)) {
            settled.addAll(versions);
            promised.removeAll(versions);
        } else if (step.isRetired()
                && !latest.isRetired()
                && versions.stream().noneMatch(each -> isSettled(each, state))) {
            promised.add(latest.name());
        }
        return new Replacements(settled, promised);
    }

    /** Returns the names of a step and of all steps that it replaces or is replaced by. */
    private Set<String> versionsOf(SagaStep step) {
        var latest = latestVersionOf(step);
        var names = new TreeSet<String>();
        steps.stream().filter(each -> latestVersionOf(each) == latest).forEach(each -> names.add(each.name()));
        return names;
    }

    /** The processor rejects a cycle of replacements. */
    private SagaStep latestVersionOf(SagaStep step) {
        return step.replacement().isEmpty() ? step : latestVersionOf(step(step.replacement()));
    }
}
