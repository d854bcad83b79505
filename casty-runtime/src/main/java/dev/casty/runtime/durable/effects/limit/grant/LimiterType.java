package dev.casty.runtime.durable.effects.limit.grant;

import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.codec.Codecs;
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
import dev.casty.spi.StateType;
import dev.casty.spi.Target;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Describes the {@link Limiter} as generated code would. The annotation processor can't run on this module, which it depends on. */
public final class LimiterType extends ActorType<Limiter, LimiterType.Ref> {

    private static final String STABLE_NAME = "dev.casty.Limiter";
    private static final String CONSTRUCTOR = "java.lang.String name";
    private static final Duration IDLE = Duration.ofMinutes(10);

    public static final LimiterType INSTANCE = new LimiterType();

    private final MessageSet messages =
            MessageSet.builder().message(PermitReport.class, Integer.class).build();
    private final MessageCodecs codecs = MessageCodecs.builder()
            .message(STABLE_NAME + "$Report", PermitReport.CODEC, Codecs.INTEGER)
            .build();
    private final KeyType<Ref> key = new KeyType<>(this, "casty.limit", 1, IDLE, parts -> spec(parts.text()));
    private final Handlers<Limiter> handlers = new Dispatch();
    private final StateType<Limiter> state = new State();

    private LimiterType() {
        super(GeneratedCode.VERSION);
    }

    public Ref of(ActorSystem system, String name) {
        return key.ref(system, key.name().text("name", name).build());
    }

    private ActorSpec<Ref> spec(String name) {
        return ActorSpec.of(this, Limiter::new, out -> {
            Arguments.begin(out, CONSTRUCTOR, 1);
            out.packString(name);
            out.leave();
        });
    }

    @Override
    public ActorFactory<Limiter> factory(Unpacker in) {
        Arguments.begin(in);
        in.unpackString();
        return Arguments.end(in, Limiter::new);
    }

    @Override
    public List<String> constructors() {
        return List.of(CONSTRUCTOR);
    }

    @Override
    public String name() {
        return "Limiter";
    }

    @Override
    public String stableName() {
        return STABLE_NAME;
    }

    @Override
    public Class<Limiter> actorClass() {
        return Limiter.class;
    }

    /** The contacts with the holders of permits are not stored. */
    @Override
    public boolean mayHoldDerivedState() {
        return true;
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
    public Handlers<Limiter> handlers() {
        return handlers;
    }

    @Override
    public StateType<Limiter> state() {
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
        return new GeneratedContext<>(cell, ref(cell.target())) {};
    }

    public static final class Ref extends GeneratedRef {
        Ref(Target target) {
            super(target);
        }

        @Override
        protected ActorType<?, ?> type() {
            return INSTANCE;
        }

        public CompletableFuture<Integer> report(PermitReport report, Duration timeout) {
            return askLater(report, timeout);
        }
    }

    private static final class Dispatch extends Handlers<Limiter> {
        @Override
        public String name() {
            return "Limiter";
        }

        @Override
        public int numberOf(Object message) {
            return message instanceof PermitReport ? 0 : -1;
        }

        @Override
        public Object handle(Limiter limiter, int message, Object body, GeneratedContext<?> context) {
            return limiter.report((PermitReport) body, context.clock().millis());
        }

        @Override
        public String handlerOf(int message) {
            return "report(PermitReport)";
        }
    }

    private static final class State extends StateType<Limiter> {
        State() {
            super("permits");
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
        public void write(Limiter limiter, int field, Packer out) {
            limiter.write(out);
        }

        @Override
        public void read(Limiter limiter, int field, Unpacker in) {
            limiter.read(in);
        }
    }
}
