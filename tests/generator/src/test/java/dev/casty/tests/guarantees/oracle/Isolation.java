package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Setup;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Injected;
import dev.casty.tests.guarantees.trace.Observation.TransactionCommitted;
import java.time.Duration;
import java.util.List;

/** Checks that a slow or failing receiver delays only its own channel (rule 19). */
final class Isolation {
    private static final long PROMPT_MILLIS = 5_000;

    /** Each statement on the simulated outbox table may pause for seconds. */
    private static final long PROMPT_OUTBOX_MILLIS = 70_000;

    private final History history;
    private final long jitterMillis;

    Isolation(History history, Duration jitter) {
        this.history = history;
        jitterMillis = jitter.toMillis();
    }

    List<Violation> check() {
        return history.promised().stream()
                .filter(each -> each.isDelivery()
                        && !each.isForExisting()
                        && isIdle(each.sender())
                        && isIdle(each.receiver())
                        && isLate(each))
                .map(each ->
                        Violation.of(Kind.RECEIVER_HELD_UP, "%s had the attempts %s", each, history.attempts(each)))
                .toList();
    }

    /** {@link Outcomes} reports a delivery that never arrives. */
    private boolean isLate(Effect effect) {
        long deadline = jitterMillis
                + history.afterRebalancing(committedMillis(effect))
                + (effect.sender().equals(Program.RELAY) ? PROMPT_OUTBOX_MILLIS : PROMPT_MILLIS);
        return !history.attempts(effect).isEmpty()
                && history.all(Injected.class).stream()
                        .noneMatch(each -> each.at().millis() <= deadline && each.fault() != Fault.EXTERNAL_OUTAGE)
                && history.attempts(effect).stream().noneMatch(each -> each.at().millis() <= deadline);
    }

    private long committedMillis(Effect effect) {
        return history.all(TransactionCommitted.class).stream()
                .filter(each -> each.transaction() == effect.origin())
                .map(TransactionCommitted::at)
                .findFirst()
                .orElse(effect.at())
                .millis();
    }

    /** Whether nothing in the program keeps a top-level actor from sending or handling a message at once. */
    private boolean isIdle(String actor) {
        return actor.equals(Program.topLevel(actor))
                && history.trace().program().setup(actor).mailbox() == Setup.Queue.UNBOUNDED
                && !history.mayEnd(actor)
                && !history.mayRun(actor, each -> ReminderTable.delays(each) || each instanceof Command.Stash);
    }
}
