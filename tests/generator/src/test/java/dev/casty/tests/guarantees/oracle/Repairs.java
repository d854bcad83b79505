package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Remedy;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Listed;
import dev.casty.tests.guarantees.trace.Observation.Parked;
import dev.casty.tests.guarantees.trace.Observation.Repaired;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Checks that acknowledged repairs take effect (rule 2). The other checks ensure that they break nothing. */
final class Repairs {
    private final History history;

    Repairs(History history) {
        this.history = history;
    }

    List<Violation> check() {
        return Stream.concat(
                        find(
                                Remedy.DROP,
                                Kind.DROP_IGNORED,
                                (repair, effect) -> history.isParked(effect) && !wasStashed(effect)),
                        find(Remedy.CANCEL, Kind.CANCELED_REMINDER_FIRED, this::firedAfterward))
                .toList();
    }

    /** Returns the resends without an outcome, which are violations only if the system has had enough time. */
    List<Violation> open() {
        return find(Remedy.RESEND, Kind.RESEND_LOST, this::hasVanished).toList();
    }

    /**
     * Compares the latest listing of dead letters with the states that were read before it. It may lag behind them for
     * a while.
     */
    List<Violation> listing() {
        var listings = history.all(Listed.class);
        var stored = history.parked().map(Parked::deliveryId).sorted().toList();
        return listings.stream()
                .skip(Math.max(0, listings.size() - 1))
                .filter(each -> !each.gaps().isEmpty()
                        || !each.deadLetters().stream().sorted().toList().equals(stored))
                .map(each -> Violation.of(Kind.LISTING_DIFFERS, "the states have %s, but %s", stored, each))
                .toList();
    }

    /** Storage that goes back in time may undo any repair. */
    private Stream<Violation> find(Remedy remedy, Kind kind, BiPredicate<Repaired, Effect> isViolated) {
        return history.all(Repaired.class).stream()
                .filter(repair -> repair.request().remedy() == remedy
                        && history.all(Rewound.class).isEmpty())
                .flatMap(repair -> history.effects().stream()
                        .filter(each -> history.targets(repair.request(), each) && isViolated.test(repair, each))
                        .map(each -> Violation.of(kind, "%s after %s", each, repair)));
    }

    private boolean firedAfterward(Repaired cancel, Effect reminder) {
        return reminder.id() < cancel.request().id()
                && !wasStashed(reminder)
                && history.committed(reminder, Result.HANDLED).stream().anyMatch(each -> each.id() > cancel.id());
    }

    /** A stashed message is a copy, which a repair of the original doesn't affect. */
    private boolean wasStashed(Effect effect) {
        return !history.attempts(effect, Result.STASHED).isEmpty();
    }

    private boolean hasVanished(Repaired resend, Effect effect) {
        return !history.isParked(effect)
                && !history.mayBeRepaired(effect, Remedy.DROP)
                && Stream.<Observation>concat(history.attempts(effect).stream(), history.calls(effect).stream())
                        .noneMatch(each -> each.id() > resend.request().id());
    }
}
