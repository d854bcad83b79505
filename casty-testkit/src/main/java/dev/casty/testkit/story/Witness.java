package dev.casty.testkit.story;

import dev.casty.SystemEvent;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.MessageInfo;
import dev.casty.telemetry.MessageListener;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A listener that adds the messages and events of one actor system to a {@link Story}. */
public final class Witness implements MessageListener {
    private static final String NUMBER = "casty-story";

    private final Story story;
    private final String place;
    private final Set<String> known = new HashSet<>();

    Witness(Story story, String place) {
        this.story = story;
        this.place = place;
    }

    /** Removes the scope that precedes the path of a clustered actor. */
    private static String plain(String path) {
        return path.substring(path.indexOf('/'));
    }

    private String name(String path) {
        return plain(path) + place;
    }

    private String sender() {
        return Runner.currentTask() instanceof ActorInfo actor ? name(actor.path()) : "test" + place;
    }

    /** Suppresses the default logging of events, since they appear in the trace or the test expects them. */
    @Override
    public boolean logsEvents() {
        return true;
    }

    @Override
    public @Nullable Object sent(MessageInfo message) {
        if (!story.isKept()) {
            return null;
        }
        return story.sent(exchange(message, sender()));
    }

    private Exchange exchange(MessageInfo message, String from) {
        return new Exchange(
                story.nextNumber(),
                message.kind(),
                from,
                plain(message.receiver().path()),
                message.message().getClass(),
                Words.message(message));
    }

    @Override
    public Map<String, String> write(Object context) {
        return Map.of(NUMBER, Long.toString(((Exchange) context).number));
    }

    @Override
    public @Nullable Object read(Map<String, String> texts) {
        var number = texts.get(NUMBER);
        return number == null ? null : story.exchange(Long.parseLong(number));
    }

    @Override
    public @Nullable Object begun(MessageInfo message, @Nullable Object context) {
        if (context instanceof Exchange sent) {
            var receiver = name(message.receiver().path());
            var exchange = isReplyTo(sent, message, receiver) ? exchange(message, sent.to) : sent;
            exchange.to = receiver;
            story.begun(exchange);
        }
        return null;
    }

    /** The reply to a delivery is a message for the sender, and arrives with the context of the delivery. */
    private static boolean isReplyTo(Exchange sent, MessageInfo message, String receiver) {
        return sent.kind == MessageInfo.Kind.MESSAGE
                && sent.begun
                && (sent.messageClass != message.message().getClass()
                        || (receiver.equals(sent.from) && !receiver.equals(sent.to)));
    }

    @Override
    public void answered(MessageInfo ask, @Nullable Object context, long nanos, @Nullable Throwable failure) {
        if (context instanceof Exchange exchange) {
            story.answered(exchange, failure == null ? Words.reply(ask) : Words.of(failure));
        }
    }

    @Override
    public void actorStarted(ActorInfo actor) {
        story.started(actor.actorClass());
        if (story.isKept() && !known.add(actor.path())) {
            story.note(name(actor.path()) + " begins anew");
        }
    }

    @Override
    public void event(SystemEvent event, @Nullable Class<?> actor) {
        if (!story.isKept()) {
            return;
        }
        var name = name(event.path());
        switch (event) {
            case SystemEvent.ActorFailed failed -> story.note(name + " fails with " + Words.of(failed.cause()));
            case SystemEvent.ActorGaveUp gone -> story.note(name + " is stopped: " + gone.reason());
            case SystemEvent.HookFailed failed ->
                story.note(name + " fails in " + failed.hook() + ": " + Words.of(failed.cause()));
            case SystemEvent.DeadLetter letter ->
                story.note(
                        name + " does not get " + letter.message().getClass().getSimpleName() + ": " + letter.reason());
            case SystemEvent.Unhandled unhandled ->
                story.note(name + " has no handler for "
                        + unhandled.message().getClass().getSimpleName());
            case SystemEvent.VersionOverwritten lost -> story.note(name + " loses changes: " + lost.lost());
            case SystemEvent.ActorRestarted restarted -> {} // actorStarted() records the restart
            case SystemEvent.MailboxHighWater full -> {}
        }
    }
}
