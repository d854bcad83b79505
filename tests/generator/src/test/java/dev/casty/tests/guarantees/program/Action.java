package dev.casty.tests.guarantees.program;

import java.util.List;

/** One step of a program's main thread. Node numbers are taken modulo the number of running nodes. */
public sealed interface Action {
    /** Spawns an actor and all actors that the commands mention, and asks it without waiting for the reply. */
    record Ask(int node, String actor, List<Command> commands) implements Action {}

    /** An {@link Ask} with an id. It is repeated with each later request of its kind, and after the last fault. */
    record AskOnce(int node, String actor, List<Command> commands) implements Action {}

    /**
     * Adds messages to the outbox in a database transaction, which stays open for the given time while later actions
     * run.
     */
    record Enqueue(int node, List<Command.Deliver> messages, int millis, boolean commits) implements Action {}

    /** Makes a trade with the account or saga that has this number, without waiting for the reply. */
    record Shop(int node, Trade trade, int number) implements Action {}

    /** Asks several actors in one transaction, without waiting for it. The block may throw after the last reply. */
    record Atomic(int node, List<Command.Deliver> parts, boolean aborts) implements Action {}

    /**
     * Starts an operation on the bank's accounts, without waiting for it. The keys are a permutation of all accounts.
     */
    record Bank(int node, Errand errand, List<Integer> keys, int amount) implements Action {}

    /**
     * One message of a {@linkplain Program#isSerial serial program}. It is sent at the next multiple of
     * {@link #MILLIS}.
     */
    record Step(int node, String actor, Way way, List<Command> commands) implements Action {
        /** Longer than the workers' idle time, so that they are passivated between steps if they can be. */
        public static final int MILLIS = 4_000;

        /** The name of the reminder that carries the commands of a step. */
        public static final String REMINDER = "step";

        public Step by(Way other) {
            return new Step(node, actor, other, commands);
        }

        public boolean returnsFailedStage() {
            return commands.stream().anyMatch(each -> each instanceof Command.Defer defer && defer.fails());
        }

        public boolean has(Class<? extends Command> type) {
            return commands.stream().anyMatch(type::isInstance);
        }

        /** Returns the action that sends the message. */
        public Action action() {
            var delivery = new Command.Deliver(actor, commands);
            return switch (way) {
                case NONE -> new Wait(0);
                case ASK -> new Ask(node, actor, commands);
                case ONCE -> new AskOnce(node, actor, commands);
                case DELIVERY -> new Ask(node, Program.COURIER, List.of(delivery));
                case CALL -> new Ask(node, Program.COURIER, List.of(new Command.Invoke(actor, 0, false, commands)));
                case REMINDER -> new Ask(node, actor, List.of(new Command.Remind(REMINDER, 0, false, commands)));
                case TRANSACTION, ABORTED_TRANSACTION -> new Atomic(node, List.of(delivery), way != Way.TRANSACTION);
            };
        }
    }

    /**
     * Deletes an actor that is in use. As soon as that is acknowledged, spawns it again and passes its ref to another actor,
     * which watches it and sends it a message. No other action involves these two actors.
     */
    record Respawn(int node, int deletingNode) implements Action {
        public static final String ACTOR = "worker-5";
        public static final String USER = "worker-6" + Program.KEYED;

        /** The longest wait for each of its steps. */
        public static final int MILLIS = 2_000;
    }

    /**
     * Makes requests at a fixed interval, each to the next of some stalls, without waiting for them.
     *
     * @param busyMillis how long each keeps its stall busy
     */
    record Flood(Way way, int requests, int gapMillis, int stalls, int busyMillis, int timeoutMillis)
            implements Action {}

    /** Sends or asks several jobs of the same length to the pool of a node, without waiting for them. */
    record Jobs(int node, int count, int millis, boolean fails) implements Action {}

    /**
     * Starts a handler that tries to change a durable actor through the pool. The way decides whether it is retried.
     */
    record Order(int node, Way way) implements Action {}

    /** Makes a topic emit events in one commit, without waiting for it. */
    record Publish(int node, int topic, int events) implements Action {}

    /** Sends a subscribing actor a message, which activates it, and restarts it if the handler fails. */
    record Poke(int node, int listener, boolean fails) implements Action {}

    /** Starts the schedules on all nodes, including those that start later. */
    record StartSchedules() implements Action {}

    /** Advances time until the wall clock is at this offset from a full minute, at which the schedules are due. */
    record AwaitMinute(int offsetMillis) implements Action {}

    /** Queries an actor that never changes. */
    record Query(int node) implements Action {}

    /** Spawns an actor, and reads its events from the start for the rest of the run. */
    record Follow(int node, String actor) implements Action {}

    /** Applies a remedy to an actor, or to each of its effects that it suits, while the following actions run. */
    record Repair(int node, String actor, Remedy remedy) implements Action {}

    /**
     * Restarts nodes with a release. A rollout that is still incomplete after the last action is completed then.
     *
     * @param atOnce whether to restart all nodes together, or only the next one that runs another release
     * @param isGraceful whether to shut down instead of being killed. The nodes of a whole cluster are always killed
     */
    record Deploy(Release release, boolean atOnce, boolean isGraceful) implements Action {}

    /** Sets the memory budget of all nodes, until the next action of this kind. */
    record Budget(int bytes) implements Action {}

    /** Advances virtual time. With zero, a single node runs only some of its pending work. */
    record Wait(int millis) implements Action {}

    /**
     * Starts a fault, which lasts for the given time while the following actions run.
     *
     * @param target selects the node, the imported actor, or the direction of a clock jump
     */
    record Inject(Fault fault, int target, int millis) implements Action {}
}
