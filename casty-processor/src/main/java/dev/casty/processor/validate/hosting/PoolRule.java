package dev.casty.processor.validate.hosting;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.KeyModel;
import dev.casty.processor.model.Reply;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.hosting.PoolModel;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.Optional;
import java.util.stream.Stream;

/** Rejects what makes no sense for a class whose messages go to any of several instances in one process. */
public final class PoolRule implements Rule<ActorModel> {
    private static final String ANY_WORKER = "the next message may go to another worker";
    private static final String DURABLE_JOBS =
            "remove it. For jobs that survive a crash, call a non-durable @Keyed actor whose handler has a @Limit";

    @Override
    public Stream<Violation> check(ActorModel actor) {
        var pool = actor.hosting().pool();
        if (pool == null) {
            return Stream.empty();
        }
        return Stream.concat(
                checkValues(pool).or(() -> checkClass(pool, actor)).stream(),
                actor.base().handlers().stream().flatMap(each -> checkHandler(each, actor).stream()));
    }

    private static Optional<Violation> checkValues(PoolModel pool) {
        if (!ConfiguredNames.isValid(pool.name())) {
            return Optional.of(
                    Violation.of(Code.INVALID_POOL, pool.origin(), "invalid @Pool: its name is \"" + pool.name() + "\"")
                            .help(ConfiguredNames.ADVICE));
        }
        return pool.size() >= 1 && pool.queue() >= 0
                ? Optional.empty()
                : Optional.of(Violation.of(
                                Code.INVALID_POOL,
                                pool.origin(),
                                "invalid @Pool: its size is " + pool.size() + ", and its queue " + pool.queue())
                        .help("use a size of at least 1, and a queue of at least 0"));
    }

    private static Optional<Violation> checkClass(PoolModel pool, ActorModel actor) {
        var origin = pool.origin();
        if (actor.durability() instanceof Durability.Durable) {
            return mustNot(
                    origin, actor, "be @Durable", "its workers have no names to store states under", DURABLE_JOBS);
        } else if (actor.key() instanceof KeyModel.Keyed) {
            return mustNot(origin, actor, "be @Keyed", ANY_WORKER, "remove @Keyed or @Pool");
        } else if (actor.hosting().hasRole()) {
            return mustNot(
                    origin,
                    actor,
                    "have a role",
                    "its workers run in the process that uses it",
                    "give the role to a @Keyed actor that uses the pool");
        } else if (!actor.behaviors().isEmpty()) {
            return mustNot(origin, actor, "have behaviors", ANY_WORKER, "handle each message on its own");
        } else if (actor.usableConstructors().stream()
                .anyMatch(each -> !each.arguments().isEmpty())) {
            return mustNot(
                    origin,
                    actor,
                    "take constructor arguments",
                    "the pool creates the workers",
                    "annotate each parameter with @Provided");
        }
        return Optional.empty();
    }

    private static Optional<Violation> checkHandler(Handler handler, ActorModel actor) {
        var origin = handler.method().origin();
        if (handler.reply() instanceof Reply.Stage || handler.reply() instanceof Reply.ViaReplyTo) {
            return mustNot(
                    origin,
                    actor,
                    "defer the reply of " + handler.label(),
                    "the worker would count as free while the job still runs",
                    "wait for the result in the handler, and return it");
        } else if (handler.retry() != null || handler.limit() != null) {
            return mustNot(
                    origin,
                    actor,
                    "have " + (handler.retry() != null ? "@Retry" : "@Limit") + " on " + handler.label(),
                    "that applies to deliveries and calls, which a pool doesn't take",
                    DURABLE_JOBS);
        }
        return Optional.empty();
    }

    private static Optional<Violation> mustNot(
            Origin origin, ActorModel actor, String what, String reason, String help) {
        return Optional.of(
                Violation.of(Code.INVALID_POOL, origin, actor.label() + " is a @Pool, so it must not " + what)
                        .because(reason)
                        .help(help));
    }
}
