package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Respawned;
import java.util.List;

/** Checks that a name can be spawned again as soon as its deletion is acknowledged, unless a fault intervenes (rule 8). */
final class Respawns {
    private Respawns() {}

    static List<Violation> check(History history) {
        boolean isDisturbed = history.trace().program().actions().stream()
                .takeWhile(each -> !(each instanceof Action.Respawn))
                .anyMatch(each -> each instanceof Action.Deploy || each instanceof Action.Budget);
        return history.all(Respawned.class).stream()
                .filter(respawn -> !isDisturbed && history.isHealthyUntil(respawn.id()))
                .flatMap(respawn -> history.effects().stream()
                        .filter(each -> each.sender().equals(Action.Respawn.USER)
                                && each.id() > respawn.deleted().id()
                                && isWrong(history, each, respawn)))
                .map(each -> Violation.of(Kind.RESPAWN_MISSED, "%s led to %s", each, history.attempts(each)))
                .toList();
    }

    /** The message must have been handled, and the watch must not have reported a stop. */
    private static boolean isWrong(History history, Effect effect, Respawned respawn) {
        boolean wasHandled = history.attempts(effect).stream().anyMatch(each -> each.id() < respawn.id());
        return wasHandled == effect.command() instanceof Command.Watch;
    }
}
