package dev.casty.tests.guarantees.program;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A reproducible test: its actors, and the requests and faults that they are exposed to.
 *
 * @param seed the seed of the simulation's scheduler and network
 * @param newArguments whether each restart of a single node changes the actors' constructor arguments
 */
public record Program(
        Storage storage,
        RetryLimit retryLimit,
        long seed,
        boolean newArguments,
        List<Setup> actors,
        List<Action> actions) {
    /** The name of the non-durable actor that calls the external system. */
    public static final String GATEWAY = "gateway";

    /** The name of the durable actor that is only queried. */
    public static final String READ_ONLY = "read-only";

    /** The end of a keyed worker's name, such as {@code worker-2,0}. Its key consists of its number and the version 0. */
    public static final String KEYED = ",0";

    /** The name of the actor that sends the messages of database transactions. */
    public static final String RELAY = "casty_outbox";

    /** The number of accounts in the shop, and of its sagas. */
    public static final int SHOP_KEYS = 4;

    /** The keys of the bank's accounts. */
    public static final List<Integer> ACCOUNTS = List.of(0, 1, 2, 3);

    /** The number of emitters that actors subscribe to. */
    public static final int TOPICS = 2;

    /** The number of subscribing actors. */
    public static final int LISTENERS = 4;

    /** The beginning of the names of the actors that an audit judges, such as those of the shop and the bank. */
    public static final String SHOP = "shop.";

    /** The actor that delivers and calls on behalf of an {@link Action.Step}. */
    public static final String COURIER = "worker-9" + KEYED;

    /** The name of the child that an actor may spawn. */
    public static final String CHILD = "child";

    /** A new cluster on a shared journal first spreads its shards, which moves actors as a failover does. */
    public static final long REBALANCING_MILLIS = 8_000;

    /** Longer than the checker waits for progress, so that an effect that waits out a clock jump is noticed. */
    public static final int CLOCK_JUMP_MINUTES = 30;

    /** The largest difference between two offsets of the wall clock. Jumps go either way, and never overlap. */
    public static final int CLOCK_RANGE_MINUTES = 2 * CLOCK_JUMP_MINUTES;

    /** How long a worker remembers a request at least, whatever the clock does. */
    public static final int SAFE_RETENTION_MINUTES = 30;

    /** The workers' request retention by the wall clock. */
    public static final int RETENTION_MINUTES = SAFE_RETENTION_MINUTES + CLOCK_RANGE_MINUTES;

    /** Returns the part of a keyed worker's key that distinguishes it from the others. */
    public static String keyOf(String worker) {
        return worker.substring(worker.indexOf('-') + 1, worker.indexOf(KEYED));
    }

    /** Returns the name of the top-level actor that is, or is the parent of, the given actor. */
    public static String topLevel(String actor) {
        int slash = actor.indexOf('/');
        return slash < 0 ? actor : actor.substring(0, slash);
    }

    /** Returns the settings of an actor. Children, the gateway and unlisted actors have the defaults. */
    public Setup setup(String actor) {
        return actors.stream()
                .filter(each -> each.name().equals(actor))
                .findFirst()
                .orElseGet(() -> Setup.plain(actor));
    }

    /** Returns the name of the keyed worker with this number, from 0 to 9. */
    static String keyed(int number) {
        return "worker-" + number + KEYED;
    }

    List<String> names() {
        return actors.stream().map(Setup::name).toList();
    }

    /**
     * Replaces each command that creates an effect, innermost first. The messages of a transaction are not commands of
     * a handler, so only their bodies are rewritten.
     */
    Program rewrite(UnaryOperator<Command.WithBody> rule) {
        return withActions(actions.stream()
                .map(action -> switch (action) {
                    case Action.Ask ask -> new Action.Ask(ask.node(), ask.actor(), rewrite(ask.commands(), rule));
                    case Action.AskOnce ask ->
                        new Action.AskOnce(ask.node(), ask.actor(), rewrite(ask.commands(), rule));
                    case Action.Enqueue(int node, var messages, int millis, boolean commits) ->
                        new Action.Enqueue(
                                node,
                                messages.stream()
                                        .map(each -> each.with(rewrite(each.body(), rule)))
                                        .toList(),
                                millis,
                                commits);
                    case Action.Atomic(int node, var parts, boolean aborts) ->
                        new Action.Atomic(
                                node,
                                parts.stream()
                                        .map(each -> each.with(rewrite(each.body(), rule)))
                                        .toList(),
                                aborts);
                    default -> action;
                })
                .toList());
    }

    private static List<Command> rewrite(List<Command> body, UnaryOperator<Command.WithBody> rule) {
        return body.stream()
                .map(each -> each instanceof Command.WithBody outer
                        ? rule.apply(outer.with(rewrite(outer.body(), rule)))
                        : each)
                .toList();
    }

    Program withActors(List<Setup> changed) {
        return new Program(storage, retryLimit, seed, newArguments, changed, actions);
    }

    public Program withActions(List<Action> changed) {
        return new Program(storage, retryLimit, seed, newArguments, actors, changed);
    }

    public Program withRetryLimit(RetryLimit other) {
        return new Program(storage, other, seed, newArguments, actors, actions);
    }

    public Program withSeed(long other) {
        return new Program(storage, retryLimit, other, newArguments, actors, actions);
    }

    public Program on(Storage other) {
        return new Program(other, retryLimit, seed, newArguments, actors, actions);
    }

    /**
     * Whether each message is sent only after the previous one has had its effects, so that all runs have the same
     * outcome.
     */
    public boolean isSerial() {
        return actions.stream().anyMatch(Action.Step.class::isInstance);
    }
}
