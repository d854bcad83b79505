package dev.casty.runtime.durable.effects.stream;

import dev.casty.codec.Codec;
import dev.casty.codec.Codecs;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.effects.stream.EventRequest.Read;
import dev.casty.runtime.durable.effects.stream.EventRequest.Wait;
import dev.casty.runtime.durable.format.ArrayCodec;
import dev.casty.runtime.durable.parts.Incarnation;
import dev.casty.runtime.durable.parts.LogPosition;
import dev.casty.runtime.durable.parts.StoredEvent;
import dev.casty.spi.MessageCodecs;
import dev.casty.spi.MessageSet;
import dev.casty.spi.Protocol;
import java.util.ArrayList;

/**
 * The wire format of {@link EventRequest}s and their replies. They are sent as ordinary asks, so they are routed and
 * forwarded like any message, and a node that doesn't know them rejects them like any unknown message.
 */
public final class StreamProtocol {
    /** The stable name of {@link Wait}. No class can have it. */
    public static final String WAIT_NAME = "(wait for events)";

    private static final String READ_NAME = "(read events)";

    private static final Codec<Read> READ =
            new ArrayCodec<>(4, StreamProtocol::writeRead, in -> new Read(LogPosition.read(in), in.unpackBoolean()));
    private static final Codec<Wait> WAIT =
            new ArrayCodec<>(2, StreamProtocol::writeWait, in -> new Wait(in.unpackString(), in.unpackLong()));
    private static final Codec<EventPage> PAGE =
            new ArrayCodec<>(17, StreamProtocol::writePage, StreamProtocol::readPage);

    /** The requests alone. */
    public static final Protocol REQUESTS = addTo(
            new Protocol(MessageSet.builder().build(), MessageCodecs.builder().build()));

    private StreamProtocol() {}

    /** Returns an emitter's messages, followed by the requests. */
    public static Protocol addTo(Protocol own) {
        var messages = MessageSet.builder();
        var codecs = MessageCodecs.builder();
        var known = own.codecs();
        for (int number = 0; number < own.messages().size(); number++) {
            messages.message(own.messages().classOf(number), own.messages().replyOf(number));
            codecs.message(
                    known.stableName(number),
                    known.message(number),
                    known.signature(number),
                    known.reply(number),
                    known.replySignature(number));
        }
        messages.message(Read.class, EventPage.class).message(Wait.class, Boolean.class);
        codecs.message(READ_NAME, READ, PAGE).message(WAIT_NAME, WAIT, Codecs.BOOLEAN);
        return new Protocol(messages.build(), codecs.build());
    }

    private static void writeRead(Packer out, Read read) {
        read.after().write(out);
        out.packBoolean(read.createsActor());
    }

    private static void writeWait(Packer out, Wait wait) {
        out.packString(wait.path());
        out.packLong(wait.watchId());
    }

    private static void writePage(Packer out, EventPage page) {
        out.packArrayHeader(page.events().size());
        StoredEvent.writeAll(page.events(), null, out);
        page.incarnation().write(out);
        out.packInt(page.keep());
        page.from().write(out);
        page.oldest().write(out);
        page.newest().write(out);
        WAIT.write(out, page.renewal());
    }

    private static EventPage readPage(Unpacker in) {
        var events = new ArrayList<StoredEvent>();
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            events.add(StoredEvent.read(in.unpackArrayHeader(), events.isEmpty() ? null : events.getLast(), in));
        }
        return new EventPage(
                Incarnation.read(in),
                in.unpackInt(),
                LogPosition.read(in),
                events,
                LogPosition.read(in),
                LogPosition.read(in),
                WAIT.read(in),
                false);
    }
}
