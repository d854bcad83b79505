package dev.casty.testkit.trace;

import dev.casty.SystemEvent;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.MessageInfo;
import dev.casty.telemetry.MessageListener;
import dev.casty.testkit.lookup.MessageNames;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A listener that adds the messages and events of one actor system to a {@link Trace}. */
public final class TraceRecorder implements MessageListener {
    private static final String CONTEXT_KEY = "casty-story";

    private final Trace trace;
    private final String nodeSuffix;
    private final Set<String> startedPaths = new HashSet<>();

    TraceRecorder(Trace trace, String nodeSuffix) {
        this.trace = trace;
        this.nodeSuffix = nodeSuffix;
    }

    /** Removes the scope that precedes the path of a clustered actor. */
    private static String withoutScope(String path) {
        return path.substring(path.indexOf('/'));
    }

    private String name(String path) {
        return withoutScope(path) + nodeSuffix;
    }

    private String sender() {
        return Runner.currentTask() instanceof ActorInfo actor ? name(actor.path()) : "test" + nodeSuffix;
    }

    /** Suppresses the default logging of events, since they appear in the trace or the test expects them. */
    @Override
    public boolean logsEvents() {
        return true;
    }

    @Override
    public @Nullable Object sent(MessageInfo message) {
        if (!trace.isRecording()) {
            return null;
        }
        return trace.sent(newTracedMessage(message, sender()));
    }

    private TracedMessage newTracedMessage(MessageInfo message, String from) {
        return new TracedMessage(
                trace.nextNumber(),
                message.kind(),
                from,
                withoutScope(message.receiver().path()),
                message.message().getClass(),
                ValueFormatter.message(message));
    }

    @Override
    public Map<String, String> write(Object context) {
        return Map.of(CONTEXT_KEY, Long.toString(((TracedMessage) context).number));
    }

    @Override
    public @Nullable Object read(Map<String, String> texts) {
        var number = texts.get(CONTEXT_KEY);
        return number == null ? null : trace.message(Long.parseLong(number));
    }

    @Override
    public @Nullable Object begun(MessageInfo message, @Nullable Object context) {
        if (context instanceof TracedMessage sent) {
            var receiver = name(message.receiver().path());
            var traced = isReplyTo(sent, message, receiver) ? newTracedMessage(message, sent.to) : sent;
            traced.to = receiver;
            trace.handlerStarted(traced);
        }
        return null;
    }

    /** The reply to a delivery is a message for the sender, and arrives with the context of the delivery. */
    private static boolean isReplyTo(TracedMessage sent, MessageInfo message, String receiver) {
        return sent.kind == MessageInfo.Kind.MESSAGE
                && sent.hasStarted
                && (sent.messageClass != message.message().getClass()
                        || (receiver.equals(sent.from) && !receiver.equals(sent.to)));
    }

    @Override
    public void answered(MessageInfo ask, @Nullable Object context, long nanos, @Nullable Throwable failure) {
        if (context instanceof TracedMessage traced) {
            trace.answered(traced, failure == null ? ValueFormatter.reply(ask) : ValueFormatter.failure(failure));
        }
    }

    @Override
    public void actorStarted(ActorInfo actor) {
        trace.actorStarted(actor.actorClass());
        if (trace.isRecording() && !startedPaths.add(actor.path())) {
            trace.note(name(actor.path()) + " restarts");
        }
    }

    @Override
    public void event(SystemEvent event, @Nullable Class<?> actor) {
        if (!trace.isRecording()) {
            return;
        }
        var name = name(event.path());
        switch (event) {
            case SystemEvent.ActorFailed failed ->
                trace.note(name + " fails with " + ValueFormatter.failure(failed.cause()));
            case SystemEvent.ActorGaveUp gone -> trace.note(name + " is stopped: " + gone.reason());
            case SystemEvent.HookFailed failed ->
                trace.note(name + " fails in " + failed.hook() + ": " + ValueFormatter.failure(failed.cause()));
            case SystemEvent.DeadLetter letter ->
                trace.note(name + " does not get " + MessageNames.of(letter.message()) + ": " + letter.reason());
            case SystemEvent.Unhandled unhandled ->
                trace.note(name + " has no handler for " + MessageNames.of(unhandled.message()));
            case SystemEvent.VersionOverwritten lost -> trace.note(name + " loses changes: " + lost.lost());
            case SystemEvent.ActorRestarted _ -> {} // actorStarted() records the restart
            case SystemEvent.RequestShed shed ->
                trace.note(name + " is overloaded, and sheds " + MessageNames.of(shed.message()));
            case SystemEvent.EffectStuck _ -> {} // each failed attempt is recorded
            case SystemEvent.MailboxHighWater _ -> {}
        }
    }
}
