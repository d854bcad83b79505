package dev.casty.testkit.stub;

import dev.casty.spi.ActorCell;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedCode;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.Handlers;
import dev.casty.spi.MessageSet;
import dev.casty.spi.Target;

/** The actor type of a probe for messages that no actor accepts. Without a codec, it works only in one system. */
public final class ProbeType extends ActorType<StubActor<?>, ProbeType.Ref> {
    private final MessageSet messages;

    public ProbeType(Class<?> type) {
        super(GeneratedCode.VERSION);
        messages = MessageSet.builder().message(type, void.class).build();
    }

    final class Ref extends GeneratedRef {
        Ref(Target target) {
            super(target);
        }

        @Override
        protected ActorType<?, ?> type() {
            return ProbeType.this;
        }
    }

    private static final class Context extends GeneratedContext<Ref> {
        Context(ActorCell cell, Ref self) {
            super(cell, self);
        }
    }

    @Override
    public String name() {
        return "Probe";
    }

    @Override
    @SuppressWarnings("unchecked") // a class literal has no type arguments
    public Class<StubActor<?>> actorClass() {
        return (Class<StubActor<?>>) (Class<?>) StubActor.class;
    }

    @Override
    public MessageSet messages() {
        return messages;
    }

    @Override
    public Handlers<StubActor<?>> handlers() {
        throw new UnsupportedOperationException("the stub actor supplies the handlers");
    }

    @Override
    public Ref ref(Target target) {
        return new Ref(target);
    }

    @Override
    public GeneratedContext<Ref> context(ActorCell cell) {
        return new Context(cell, ref(cell.target()));
    }
}
