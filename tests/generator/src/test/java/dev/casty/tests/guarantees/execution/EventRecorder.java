package dev.casty.tests.guarantees.execution;

import dev.casty.SystemEvent;
import dev.casty.stream.Emitted;
import dev.casty.telemetry.StuckEffect;
import dev.casty.telemetry.SystemListener;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.trace.Observation.DeadLetter;
import dev.casty.tests.guarantees.trace.Observation.GaveUp;
import dev.casty.tests.guarantees.trace.Observation.Stuck;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Records the dead letters of effects, and the actors that supervision has stopped. */
final class EventRecorder implements SystemListener {
    /** A dead letter that was not decoded is reported by the name of its class. */
    private static final Pattern TRACKED_CLASS = Pattern.compile(
            "Worker.(Delivery|Shipment|Parcel|Reply|Reminder|Tick|Published|Exported)|Gateway.\\w+Call|Emitted");

    private final Recorder recorder;

    EventRecorder(Recorder recorder) {
        this.recorder = recorder;
    }

    /** Returns an actor's name in the program, given a path such as {@code cluster:/worker-0/child}. */
    static String name(String path) {
        return path.substring(path.indexOf('/') + 1);
    }

    @Override
    public void event(SystemEvent event, @Nullable Class<?> actor) {
        var name = name(event.path());
        if (name.startsWith(Program.SHOP)) {
            return; // The audit judges the shop.
        }
        if (event instanceof SystemEvent.DeadLetter letter && !isDrop(letter)) {
            var content = letter.message() instanceof Emitted<?> emitted ? emitted.event() : letter.message();
            if (content instanceof Tracked message) {
                recorder.add(new DeadLetter(recorder.now(), name, message.effect()));
            } else if (content instanceof String type
                    && TRACKED_CLASS.matcher(type).find()) {
                recorder.add(new DeadLetter(recorder.now(), name, 0));
            }
        } else if (event instanceof SystemEvent.ActorGaveUp gaveUp) {
            boolean inEffect = gaveUp.cause() instanceof InjectedFailure failure && failure.inEffect();
            recorder.add(new GaveUp(recorder.now(), name, inEffect));
        }
    }

    @Override
    public void effectStuck(StuckEffect effect) {
        recorder.add(new Stuck(recorder.now(), name(effect.sender()), name(effect.receiver()), effect.lastCause()));
    }

    /** The {@link Operator} records which effect it drops. The event would excuse the loss of any other one too. */
    private static boolean isDrop(SystemEvent.DeadLetter letter) {
        return letter.reason().startsWith("an operator");
    }
}
