package dev.casty.tests.guarantees.execution;

import dev.casty.ActorSystem;
import dev.casty.tests.guarantees.oracle.Oracle;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.subscriptions.Listener;
import dev.casty.tests.guarantees.subscriptions.ListenerLog;
import dev.casty.tests.guarantees.subscriptions.ListenerRef;
import dev.casty.tests.guarantees.subscriptions.Received;
import dev.casty.tests.guarantees.subscriptions.Topic;
import dev.casty.tests.guarantees.subscriptions.TopicRef;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Aspect;
import dev.casty.tests.guarantees.trace.Observation.Audited;
import dev.casty.tests.guarantees.trace.Observation.Counted;
import dev.casty.tests.guarantees.trace.Observation.Injected;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import dev.casty.tests.guarantees.trace.Trace;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;

/** Publishes the events of a program and activates their subscribers, and audits what those have stored. */
final class SubscriptionDriver {
    /** After these faults, a listener may need a message to resume. A node may leave while it can't reach the others. */
    private static final Set<Fault> STOPS = EnumSet.of(
            Fault.CRASH, Fault.RESTART, Fault.CRASH_ALL, Fault.LEAVE, Fault.LOST_COMMITS, Fault.RESTORE, Fault.IMPORT);

    /** The default limit of restarts, beyond which a listener is stopped until its next message. */
    private static final int MAX_RESTARTS = 3;

    private final Deployment deployment;
    private final Recorder recorder;
    private final ListenerLog log;
    /** The listeners that have been poked, each with the number of its failing pokes. */
    private final Map<Integer, Integer> failures = new TreeMap<>();
    /** The listeners that have answered a message, and have therefore subscribed. */
    private final Set<Integer> subscribed = new ConcurrentSkipListSet<>();

    private int events;

    SubscriptionDriver(Deployment deployment, World world) {
        this.deployment = deployment;
        recorder = world.recorder();
        log = world.subscribers();
    }

    void publish(ActorSystem node, Action.Publish action) {
        var publish = new Topic.Publish(events + 1, action.events());
        events += action.events();
        var _ = TopicRef.of(node, action.topic()).askAsync(publish, Client.ASK_TIMEOUT);
    }

    void poke(ActorSystem node, Action.Poke action) {
        failures.merge(action.listener(), action.fails() ? 1 : 0, Integer::sum);
        var _ = ListenerRef.of(node, action.listener())
                .askAsync(new Listener.Poke(action.fails()), Client.ASK_TIMEOUT)
                .thenRun(() -> subscribed.add(action.listener()));
    }

    /** Must be called when all faults have ended. */
    List<Observation> audit(Trace trace) {
        var audits = new ArrayList<Observation>();
        if (trace.all(Injected.class).stream().map(Injected::fault).noneMatch(STOPS::contains)) {
            audits.add(new Audited(
                    recorder.now(),
                    Aspect.SUBSCRIPTION,
                    "listeners that need a message",
                    Set.of(),
                    dormantListeners()));
        }
        for (int listener : failures.keySet()) {
            var published = TopicRef.of(node(), Listener.topicOf(listener)).ask(new Topic.Read(), Client.ASK_TIMEOUT);
            var received = awaitEvents(listener, published);
            var expected =
                    received.expected(published, !trace.all(Rewound.class).isEmpty());
            audits.add(new Audited(recorder.now(), Aspect.SUBSCRIPTION, "listener " + listener, expected, received));
            audits.add(new Counted(
                    recorder.now(), Aspect.SUBSCRIPTION, received.events().size()));
        }
        return audits;
    }

    /** Makes each topic emit one more event, and returns the subscribed listeners that don't get it by themselves. */
    private Set<Integer> dormantListeners() {
        var dormant = new TreeSet<>(subscribed);
        dormant.removeIf(each -> failures.get(each) > MAX_RESTARTS);
        int last = ++events;
        dormant.stream()
                .map(Listener::topicOf)
                .distinct()
                .forEach(topic -> TopicRef.of(node(), topic).ask(new Topic.Publish(last, 1), Client.ASK_TIMEOUT));
        for (long pause = 500; !dormant.isEmpty() && pause < 2 * Oracle.PATIENCE_MILLIS; pause *= 2) {
            deployment.advance(pause);
            dormant.removeIf(each -> log.hasReached(each, last));
        }
        return dormant;
    }

    /** After a crash, a listener resumes only at its next message, which may be the first query here. */
    private Received awaitEvents(int listener, List<Integer> published) {
        var received = read(listener);
        for (long pause = 500; !received.isCurrent(published) && pause < 2 * Oracle.PATIENCE_MILLIS; pause *= 2) {
            deployment.advance(pause);
            received = read(listener);
        }
        return received;
    }

    private Received read(int listener) {
        return ListenerRef.of(node(), listener).ask(new Listener.Read(), Client.ASK_TIMEOUT);
    }

    private ActorSystem node() {
        return deployment.nodes().getFirst();
    }
}
