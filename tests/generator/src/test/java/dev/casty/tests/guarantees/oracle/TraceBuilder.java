package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.RetryLimit;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.trace.Moment;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Healed;
import dev.casty.tests.guarantees.trace.Observation.Probing;
import dev.casty.tests.guarantees.trace.Observation.Released;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Snapshot;
import dev.casty.tests.guarantees.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Writes traces for tests of the oracle. Attempts are referred to by their ids, and 0 stands for an empty state. */
final class TraceBuilder {
    private final List<Observation> observations = new ArrayList<>();
    private int moments;
    private long millis;

    <T extends Observation> T add(Function<Moment, T> observation) {
        var added = observation.apply(now());
        observations.add(added);
        return added;
    }

    Moment now() {
        return new Moment(++moments, millis, millis);
    }

    void advance(long byMillis) {
        millis += byMillis;
    }

    /** Adds a request and the attempt that handles it. */
    Attempt request(String actor, int parent, Command... commands) {
        var request = add(at -> new Effect(at, 0, "application", actor, new Command.Deliver(actor, List.of(commands))));
        return attempt(request, parent, Result.HANDLED);
    }

    /** Adds an attempt, and the effects that its commands create. */
    Attempt attempt(Effect effect, int parent, Result result) {
        return attempt(effect, effect.handler(), parent, result);
    }

    Attempt attempt(Effect effect, String actor, int parent, Result result) {
        var body = effect.command().body();
        var attempt = add(at -> new Attempt(at, actor, parent, effect.id(), body, result, "id-" + effect.id()));
        for (var command : body) {
            if (command instanceof Command.WithBody created) {
                var receiver = switch (created) {
                    case Command.Deliver deliver -> deliver.receiver();
                    case Command.Invoke invoke -> invoke.receiver();
                    case Command.Call _ -> Program.GATEWAY;
                    default -> actor;
                };
                add(at -> new Effect(at, attempt.id(), actor, receiver, created));
            }
        }
        return attempt;
    }

    int handle(Effect effect, int parent) {
        return attempt(effect, parent, Result.HANDLED).id();
    }

    Effect effect(Attempt origin, int index) {
        return trace().all(Effect.class).stream()
                .filter(each -> each.origin() == origin.id())
                .toList()
                .get(index);
    }

    void release(int attempt) {
        add(at -> new Released(at, attempt));
    }

    /** Ends the faults, begins to probe, and lets so much time pass that open effects count as lost. */
    void settle() {
        add(Healed::new);
        add(Probing::new);
        advance(Oracle.PATIENCE_MILLIS);
    }

    void read(String actor, int head) {
        add(at -> new Snapshot(at, actor, head, List.of(), true));
    }

    List<Kind> violations() {
        return Oracle.check(trace()).stream().map(Violation::kind).toList();
    }

    private Trace trace() {
        return new Trace(
                new Program(Storage.MEMORY, RetryLimit.NONE, 0, false, List.of(), List.of()), observations, now());
    }
}
