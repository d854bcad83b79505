package dev.casty.runtime.durable.transaction;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.runtime.durable.parts.StoredReply;
import dev.casty.spi.ActorType;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The wire format of the steps and results of one participant. Messages and replies have the form in which a state stores them,
 * so two releases of the application exchange them by the same rules as deliveries.
 */
record StepFormat(ActorType<?, ?> type, Surroundings surroundings) {
    private static final int WAIT = 0;
    private static final int HANDLE = 1;
    private static final int CONFIRM = 2;
    private static final int PREPARE = 3;
    private static final int PREPARE_ANSWERS = 4;
    private static final int END = 5;

    private static final int REPLIED = 0;
    private static final int CONFIRMED = 1;
    private static final int FAILED = 2;

    // ---- steps

    byte[] write(Step step) {
        return encode(out -> {
            switch (step) {
                case Step.Wait() -> out.packInt(WAIT);
                case Step.WaitForQuery() -> {
                    out.packInt(WAIT);
                    out.packBoolean(true);
                }
                case Step.Handle(var content) -> writeHandle(out, content);
                case Step.Confirm() -> out.packInt(CONFIRM);
                case Step.Prepare() -> out.packInt(PREPARE);
                case Step.PrepareAnswers() -> out.packInt(PREPARE_ANSWERS);
                case Step.End(var outcome) -> {
                    out.packInt(END);
                    writeConstant(out, outcome);
                }
            }
        });
    }

    private void writeHandle(Packer out, Object content) {
        var message = ObservedMessage.unwrap(content);
        int number = numberOf(message);
        var bytes = encode(nested -> type.codecs().message(number).write(nested, message));
        out.packInt(HANDLE);
        writeValue(out, StoredMessage.of(message, type.codecs(), number, bytes));
        var headers = ObservedMessage.headersOf(content);
        out.packInt(headers.size());
        headers.forEach((name, value) -> {
            out.packString(name);
            out.packString(value);
        });
    }

    /** Turns a message that has arrived into the content of its step. */
    @FunctionalInterface
    interface Arrival {
        Object contentOf(Object message, Map<String, String> headers, boolean isConverted);
    }

    Step readStep(byte[] bytes, Arrival arrival) {
        var in = reader(bytes);
        return switch (in.unpackInt()) {
            case WAIT -> in.hasRemaining() ? new Step.WaitForQuery() : new Step.Wait();
            case HANDLE -> {
                var stored = readValue(in);
                var message = stored.decode(type, surroundings);
                yield new Step.Handle(arrival.contentOf(message, readHeaders(in), stored.isOfOtherVersion(type)));
            }
            case CONFIRM -> new Step.Confirm();
            case PREPARE -> new Step.Prepare();
            case PREPARE_ANSWERS -> new Step.PrepareAnswers();
            case END -> new Step.End(readConstant(in, Step.Outcome.values()));
            default -> throw new CodecException("unknown step of a transaction");
        };
    }

    /** Reads only the kind of a step, which needs no class. */
    static boolean isForQuery(Portable<Step> step) {
        var kind =
                step.value(bytes -> bytes.length > 1 && bytes[0] == WAIT ? new Step.WaitForQuery() : new Step.Wait());
        return kind instanceof Step.WaitForQuery;
    }

    private static Map<String, String> readHeaders(Unpacker in) {
        var headers = new HashMap<String, String>();
        for (int left = in.unpackInt(); left > 0; left--) {
            headers.put(in.unpackString(), in.unpackString());
        }
        return headers;
    }

    // ---- results

    byte[] write(Step step, StepResult result) {
        return encode(out -> {
            switch (result) {
                case StepResult.Replied(var reply) -> {
                    out.packInt(REPLIED);
                    if (step instanceof Step.Handle(var content)) {
                        var stored = StoredReply.done(reply, type.codecs(), numberOf(content), this::encode);
                        writeValue(out, stored.value());
                    }
                }
                case StepResult.Confirmed confirmed -> {
                    out.packInt(CONFIRMED);
                    out.packLong(confirmed.generation());
                    out.packBoolean(confirmed.hasRun());
                    writeConstant(out, confirmed.earlier());
                    new EntryFormat(type).write(out, confirmed.entries());
                }
                case StepResult.Failed failed -> {
                    out.packInt(FAILED);
                    writeConstant(out, failed.kind());
                    out.packString(failed.text());
                    EntryFormat.writeOptional(out, failed.cause(), this::writeCause);
                }
            }
        });
    }

    StepResult readResult(Step step, byte[] bytes) {
        var in = reader(bytes);
        return switch (in.unpackInt()) {
            case REPLIED ->
                step instanceof Step.Handle(var content)
                        ? new StepResult.Replied(new StoredReply(StoredReply.State.DONE, readValue(in), "")
                                .reply(type.codecs(), numberOf(content), surroundings))
                        : StepResult.DONE;
            case CONFIRMED ->
                new StepResult.Confirmed(
                        in.unpackLong(),
                        in.unpackBoolean(),
                        readConstant(in, StepResult.EarlierRun.values()),
                        new EntryFormat(type).read(in),
                        List.of());
            case FAILED ->
                new StepResult.Failed(
                        readConstant(in, StepResult.Kind.values()),
                        in.unpackString(),
                        EntryFormat.readOptional(in, this::readCause));
            default -> throw new CodecException("unknown result of a transaction's step");
        };
    }

    private void writeCause(Packer out, Throwable cause) {
        var stored = StoredReply.refused(cause, type.codecs(), this::encode);
        writeValue(out, stored.value());
        out.packString(stored.reason());
    }

    private Throwable readCause(Unpacker in) {
        return new StoredReply(StoredReply.State.REFUSED, readValue(in), in.unpackString())
                .exception(type.codecs(), surroundings);
    }

    // ---- values

    private int numberOf(Object content) {
        return type.messages().indexOf(ObservedMessage.unwrap(content).getClass());
    }

    private static void writeValue(Packer out, StoredMessage value) {
        out.packString(value.type());
        out.packString(value.signature());
        out.packBinary(value.bytes());
    }

    private static StoredMessage readValue(Unpacker in) {
        return new StoredMessage(in.unpackString(), in.unpackString(), in.unpackBinary());
    }

    @SuppressWarnings("EnumOrdinal") // part of the protocol
    static void writeConstant(Packer out, Enum<?> constant) {
        out.packInt(constant.ordinal());
    }

    static <E> E readConstant(Unpacker in, E[] constants) {
        int ordinal = in.unpackInt();
        if (ordinal < 0 || ordinal >= constants.length) {
            throw new CodecException("unknown constant in a transaction's step: " + ordinal);
        }
        return constants[ordinal];
    }

    private byte[] encode(Consumer<Packer> writer) {
        var buffer = Unpooled.buffer();
        writer.accept(new Packer(buffer, surroundings));
        return ByteBufUtil.getBytes(buffer);
    }

    private Unpacker reader(byte[] bytes) {
        return new Unpacker(Unpooled.wrappedBuffer(bytes), surroundings);
    }
}
