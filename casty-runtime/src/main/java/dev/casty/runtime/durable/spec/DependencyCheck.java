package dev.casty.runtime.durable.spec;

import dev.casty.Provisions;
import dev.casty.Requirement;
import dev.casty.spi.ActorType;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/**
 * Checks at startup that the {@code @Provided} dependencies and the storage of all actor classes are available. An application may
 * contain actors that it never spawns, for example in a library or during a test, so a missing dependency is an error
 * only if the application has asked for that.
 */
public final class DependencyCheck {
    private DependencyCheck() {}

    /** Logs the missing dependencies, or throws {@link IllegalStateException} if they are required. */
    public static void check(String system, Provisions provisions) {
        check(system, provisions, _ -> true);
    }

    /** Like {@link #check(String, Provisions)}, for a node that hosts only the classes with some roles. */
    public static void check(String system, Provisions provisions, Predicate<String> hasRole) {
        var hosted = TypeIndex.withDependencies().stream()
                .filter(each -> hasRole.test(each.role()))
                .toList();
        var missing = findProblems(hosted, provisions);
        if (missing.isEmpty()) {
            return;
        }
        var text = "In the system '" + system + "' "
                + (missing.size() == 1 ? "an actor class lacks" : "actor classes lack") + " @Provided dependencies:\n  "
                + String.join("\n  ", missing);
        if (provisions.isRequired()) {
            throw new IllegalStateException(text);
        }
        if (provisions.isEmpty()) {
            // Nothing is provided at all, which is typical of a test of other actors.
            LoggerFactory.getLogger(DependencyCheck.class).info(text);
        } else {
            LoggerFactory.getLogger(DependencyCheck.class)
                    .warn("{}\nSpawning these actors fails until their dependencies are provided", text);
        }
    }

    /** Like {@link #check(String, Provisions)}, for the views and event logs that the storage doesn't support. */
    public static void checkStorage(String system, Provisions provisions, StorageSupport storage) {
        reportStorage(system, provisions.isRequired(), storage);
    }

    /** Like {@link #checkStorage}, but never throws. */
    public static void logStorageProblems(String system, StorageSupport storage) {
        reportStorage(system, false, storage);
    }

    private static void reportStorage(String system, boolean isRequired, StorageSupport storage) {
        var problems = TypeIndex.withDependencies().stream()
                .flatMap(type -> storage.problem(type).stream())
                .sorted()
                .toList();
        if (problems.isEmpty()) {
            return;
        }
        var text = "The storage of the system '" + system + "' doesn't support all actor classes:\n  "
                + String.join("\n  ", problems);
        if (isRequired) {
            throw new IllegalStateException(text);
        }
        LoggerFactory.getLogger(DependencyCheck.class).warn("{}\nUsing these actors fails", text);
    }

    private static List<String> findProblems(List<ActorType<?, ?>> types, Provisions provisions) {
        return types.stream()
                .flatMap(type -> type.requirements().stream().flatMap(each -> problem(type, each, provisions).stream()))
                .sorted()
                .toList();
    }

    /** Constructors may qualify the same parameter differently, and the actor can run if any of them is satisfied. */
    private static Optional<String> problem(ActorType<?, ?> type, Requirement<?> requirement, Provisions provisions) {
        var problems = type.injectedConstructors().stream()
                .map(each -> provisions.forConstructor(each).flaw(requirement))
                .toList();
        if (problems.isEmpty()) {
            return provisions.flaw(requirement);
        }
        return problems.stream().allMatch(Optional::isPresent) ? problems.getFirst() : Optional.empty();
    }
}
