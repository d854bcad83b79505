package dev.casty.runtime.host;

import dev.casty.Provisions;
import dev.casty.Requirement;
import dev.casty.spi.ActorType;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Checks at startup that the {@code @Provided} dependencies of all actor classes are available. An application may
 * contain actors that it never spawns, for example in a library or during a test, so a missing dependency is an error
 * only if the application has asked for that.
 */
public final class MissingProvisions {
    private MissingProvisions() {}

    /** Logs the missing dependencies, or throws {@link IllegalStateException} if they are required. */
    public static void check(String system, Provisions given) {
        var missing = of(TypeIndex.requiring(), given);
        if (missing.isEmpty()) {
            return;
        }
        var text = "In the system '" + system + "' "
                + (missing.size() == 1 ? "an actor class lacks" : "actor classes lack") + " @Provided dependencies:\n  "
                + String.join("\n  ", missing);
        if (given.isRequired()) {
            throw new IllegalStateException(text);
        }
        if (given.isEmpty()) {
            // Nothing is provided at all, which is typical of a test of other actors.
            LoggerFactory.getLogger(MissingProvisions.class).info(text);
        } else {
            LoggerFactory.getLogger(MissingProvisions.class).warn(text);
        }
    }

    private static List<String> of(List<ActorType<?, ?>> types, Provisions given) {
        return types.stream()
                .flatMap(type -> type.requirements().stream().flatMap(each -> flaw(type, each, given).stream()))
                .sorted()
                .toList();
    }

    /** Constructors may qualify the same parameter differently, and the actor can run if any of them is satisfied. */
    private static Optional<String> flaw(ActorType<?, ?> type, Requirement<?> requirement, Provisions given) {
        var flaws = type.injectedConstructors().stream()
                .map(each -> given.forConstructor(each).flaw(requirement))
                .toList();
        if (flaws.isEmpty()) {
            return given.flaw(requirement);
        }
        return flaws.stream().allMatch(Optional::isPresent) ? flaws.getFirst() : Optional.empty();
    }
}
