package dev.casty.tests.guarantees.execution;

import dev.casty.ActorSystem;
import dev.casty.tests.guarantees.oracle.Oracle;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.subscriptions.Listener;
import dev.casty.tests.guarantees.subscriptions.ListenerRef;
import dev.casty.tests.guarantees.subscriptions.Received;
import dev.casty.tests.guarantees.subscriptions.Topic;
import dev.casty.tests.guarantees.subscriptions.TopicRef;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Aspect;
import dev.casty.tests.guarantees.trace.Observation.Audited;
import dev.casty.tests.guarantees.trace.Observation.Counted;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import dev.casty.tests.guarantees.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Publishes the events of a program and activates their subscribers, and audits what those have stored. */
final class SubscriptionDriver {
    private final Deployment deployment;
    private final Recorder recorder;
    private final Set<Integer> listeners = new TreeSet<>();
    private int events;

    SubscriptionDriver(Deployment deployment, World world) {
        this.deployment = deployment;
        recorder = world.recorder();
    }

    void publish(ActorSystem node, Action.Publish action) {
        var publish = new Topic.Publish(events + 1, action.events());
        events += action.events();
        var unused = TopicRef.of(node, action.topic()).askAsync(publish, Client.ASK_TIMEOUT);
    }

    void poke(ActorSystem node, Action.Poke action) {
        listeners.add(action.listener());
        var unused =
                ListenerRef.of(node, action.listener()).askAsync(new Listener.Poke(action.fails()), Client.ASK_TIMEOUT);
    }

    /** Must be called when all faults have ended. */
    List<Observation> audit(Trace trace) {
        var audits = new ArrayList<Observation>();
        for (int listener : listeners) {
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
