package dev.casty.runtime.durable.schedule;

import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.Result;
import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.spi.ActorCell;
import dev.casty.spi.ActorFactory;
import dev.casty.spi.ActorType;
import dev.casty.spi.Arguments;
import dev.casty.spi.Detection;
import dev.casty.spi.GeneratedCode;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.Handlers;
import dev.casty.spi.KeyType;
import dev.casty.spi.MessageCodecs;
import dev.casty.spi.MessageSet;
import dev.casty.spi.Outcome;
import dev.casty.spi.ProvidedFactory;
import dev.casty.spi.StateType;
import dev.casty.spi.Target;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Describes the {@link ScheduleActor} as generated code would. The annotation processor can't run on this module. */
public final class ScheduleActorType extends ActorType<ScheduleActor, ScheduleActorType.Ref> {
    private static final String STABLE_NAME = "casty.Schedule";
    private static final String CONSTRUCTOR = "java.lang.String name";
    private static final Duration IDLE = Duration.ofMinutes(10);

    public static final ScheduleActorType INSTANCE = new ScheduleActorType();

    private final MessageSet messages = MessageSet.builder()
            .message(ScheduleActor.Ensure.class, ScheduleReport.class)
            .message(ScheduleActor.Due.class, void.class)
            .build();
    private final MessageCodecs codecs = MessageCodecs.builder()
            .message(STABLE_NAME + "$Ensure", new Empty<>(new ScheduleActor.Ensure()), ScheduleReport.CODEC)
            .message(STABLE_NAME + "$Due", new Empty<>(new ScheduleActor.Due()), MessageCodecs.ACKNOWLEDGEMENT)
            .build();
    private final KeyType<Ref> key = new KeyType<>(this, "casty.schedule", 1, IDLE, parts -> spec(parts.text()));
    private final Handlers<ScheduleActor> handlers = new Dispatch();
    private final StateType<ScheduleActor> state = new State();

    private ScheduleActorType() {
        super(GeneratedCode.VERSION);
    }

    Ref of(ActorSystem system, String name) {
        return key.ref(system, key.name().text("name", name).build());
    }

    private ActorSpec<Ref> spec(String name) {
        return ActorSpec.of(this, factoryOf(name), out -> {
            Arguments.begin(out, CONSTRUCTOR, 1);
            out.packString(name);
            out.leave();
        });
    }

    private static ActorFactory<ScheduleActor> factoryOf(String name) {
        return ProvidedFactory.of(given ->
                new ScheduleActor(name, given.bound(ScheduleServices.class).orElseThrow()));
    }

    @Override
    public ActorFactory<ScheduleActor> factory(Unpacker in) {
        Arguments.begin(in);
        return Arguments.end(in, factoryOf(in.unpackString()));
    }

    @Override
    public List<String> constructors() {
        return List.of(CONSTRUCTOR);
    }

    @Override
    public String name() {
        return "Schedule";
    }

    @Override
    public String stableName() {
        return STABLE_NAME;
    }

    @Override
    public Class<ScheduleActor> actorClass() {
        return ScheduleActor.class;
    }

    @Override
    public MessageSet messages() {
        return messages;
    }

    @Override
    public MessageCodecs codecs() {
        return codecs;
    }

    @Override
    public Handlers<ScheduleActor> handlers() {
        return handlers;
    }

    @Override
    public boolean handleResult(
            ScheduleActor actor,
            Class<?> receiver,
            Class<?> type,
            Object call,
            Result<?> result,
            GeneratedContext<?> context) {
        actor.onResult(result, (ScheduleActor.Context) context);
        return true;
    }

    @Override
    public StateType<ScheduleActor> state() {
        return state;
    }

    @Override
    public KeyType<Ref> key() {
        return key;
    }

    @Override
    public Ref ref(Target target) {
        return new Ref(target);
    }

    @Override
    public GeneratedContext<Ref> context(ActorCell cell) {
        return new ScheduleActor.Context(cell, ref(cell.target()));
    }

    public static final class Ref extends GeneratedRef {
        Ref(Target target) {
            super(target);
        }

        @Override
        protected ActorType<?, ?> type() {
            return INSTANCE;
        }

        CompletableFuture<ScheduleReport> ensure() {
            return askLater(new ScheduleActor.Ensure());
        }
    }

    /** The codec of a record without components. */
    private record Empty<T>(T instance) implements Codec<T> {
        @Override
        public void write(Packer out, T value) {
            out.packArrayHeader(0);
        }

        @Override
        public T read(Unpacker in) {
            in.skip();
            return instance;
        }
    }

    private static final class Dispatch extends Handlers<ScheduleActor> {
        @Override
        public String name() {
            return "Schedule";
        }

        @Override
        public int numberOf(Object message) {
            return INSTANCE.messages.indexOf(message.getClass());
        }

        @Override
        public Object handle(ScheduleActor actor, int message, Object body, GeneratedContext<?> context) {
            if (body instanceof ScheduleActor.Ensure) {
                return actor.ensure((ScheduleActor.Context) context);
            }
            actor.advance((ScheduleActor.Context) context);
            return Outcome.ACKNOWLEDGED;
        }

        @Override
        public String handlerOf(int message) {
            return message == 0 ? "ensure(Ensure)" : "advance(Due)";
        }
    }

    private static final class State extends StateType<ScheduleActor> {
        State() {
            super("progress");
        }

        @Override
        public String name() {
            return STABLE_NAME;
        }

        @Override
        public Detection detection(int field) {
            return Detection.ENCODING;
        }

        @Override
        public void write(ScheduleActor actor, int field, Packer out) {
            actor.progress.write(out);
        }

        @Override
        public void read(ScheduleActor actor, int field, Unpacker in) {
            actor.progress.read(in);
        }
    }
}
