package dev.casty.testkit.stub;

import dev.casty.ActorRef;
import dev.casty.spi.ActorCell;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedCode;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.Handlers;
import dev.casty.spi.MessageCodecs;
import dev.casty.spi.MessageSet;
import dev.casty.spi.Outcome;
import dev.casty.spi.Target;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The actor type of a {@link StubActor}. It has the messages, refs and codecs of the replaced class, but passes every
 * message to the stub's handler.
 *
 * @param <R> the ref class of the replaced actor
 */
final class StubActorType<R extends ActorRef> extends ActorType<StubActor<R>, R> {
    private final ActorType<?, R> original;
    private final Handlers<StubActor<R>> handlers;

    StubActorType(ActorType<?, R> original) {
        super(GeneratedCode.VERSION);
        this.original = original;
        handlers = new StubHandlers();
    }

    @Override
    public ActorType<?, ?> standsFor() {
        return original;
    }

    @Override
    public String name() {
        return original.name();
    }

    @Override
    @SuppressWarnings("unchecked") // a class literal has no type arguments
    public Class<StubActor<R>> actorClass() {
        return (Class<StubActor<R>>) (Class<?>) StubActor.class;
    }

    @Override
    public MessageSet messages() {
        return original.messages();
    }

    @Override
    public MessageCodecs codecs() {
        return original.codecs();
    }

    @Override
    public String stableName() {
        return original.stableName();
    }

    @Override
    public Set<String> sensitive() {
        return original.sensitive();
    }

    @Override
    public Handlers<StubActor<R>> handlers() {
        return handlers;
    }

    @Override
    public R ref(Target target) {
        return original.ref(target);
    }

    @Override
    public GeneratedContext<R> context(ActorCell cell) {
        return original.context(cell);
    }

    private final class StubHandlers extends Handlers<StubActor<R>> {
        @Override
        public String name() {
            return original.name();
        }

        @Override
        public int numberOf(Object message) {
            return original.messages().indexOf(message.getClass());
        }

        @Override
        public String handlerOf(int message) {
            var messages = original.messages();
            return "a test's "
                    + messages.operationOf(message)
                            .orElse(messages.classOf(message).getSimpleName());
        }

        @Override
        public @Nullable Object handle(StubActor<R> receiver, int message, Object body, GeneratedContext<?> context) {
            boolean hasReply = original.messages().replyOf(message) != void.class;
            try {
                var reply = receiver.handler().handle(body, () -> Handlers.<Object>replyTo(context));
                return hasReply || reply == Outcome.LATER ? reply : Outcome.ACKNOWLEDGED;
            } catch (Throwable e) {
                // Fails the ask as a throwing handler would, but without restarting the stub.
                context.refuse(e);
                return hasReply ? Outcome.SILENT : Outcome.ACKNOWLEDGED;
            }
        }
    }
}
