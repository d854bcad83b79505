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
    /** The messages of effects, in both styles. A dead letter that was not decoded is reported by its name. */
    private static final Pattern TRACKED_CLASS = Pattern.compile(
            "(?i)Worker(Op)?.(Delivery|Shipment|Parcel|Reply|Reminder|Tick|Published|Exported)|Gateway.\\S+Call|Emitted");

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
            var type =
                    content instanceof String text ? text : content.getClass().getName();
            if (TRACKED_CLASS.matcher(type).find()) {
                recorder.add(new DeadLetter(recorder.now(), name, content instanceof String ? 0 : effectOf(content)));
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

    /** Uses reflection, because the generated record of an operation can't implement an interface of the tests. */
    private static int effectOf(Object message) {
        try {
            var accessor = message.getClass().getMethod("effect");
            accessor.setAccessible(true);
            return (int) accessor.invoke(message);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(message.getClass() + " must have the component effect", e);
        }
    }

    /** The {@link Operator} records which effect it drops. The event would excuse the loss of any other one too. */
    private static boolean isDrop(SystemEvent.DeadLetter letter) {
        return letter.reason().startsWith("an operator");
    }
}
