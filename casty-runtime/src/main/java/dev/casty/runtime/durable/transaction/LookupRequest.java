package dev.casty.runtime.durable.transaction;

import dev.casty.codec.Codec;
import dev.casty.codec.Codecs;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.RuntimeRequest;
import dev.casty.runtime.durable.RequestLookups;
import dev.casty.spi.MessageCodecs;
import org.jspecify.annotations.Nullable;

/**
 * Asks an actor to look a transaction's id up before any hold is taken, and is answered when that is done. It is only an optimization: a
 * participant that lacks a valid lookup makes one under its hold.
 */
public final class LookupRequest implements RuntimeRequest {
    /** The codecs of this message and its reply. No class can have its name. */
    public static final MessageCodecs CODECS = MessageCodecs.builder()
            .message("(lookup for a transaction)", new RequestCodec(), Codecs.BOOLEAN)
            .build();

    private final String id;
    private boolean isStarted;

    LookupRequest(String id) {
        this.id = id;
    }

    /** Starts the lookup, unless that has been done, and returns false if it is not possible. Thread-safe. */
    public synchronized boolean start(Ask ask, @Nullable RequestLookups lookups) {
        var result = isStarted || lookups == null ? null : lookups.startAhead(id);
        if (result != null) {
            isStarted = true;
            var _ = result.whenComplete((row, failure) -> ask.complete(failure == null));
        }
        return isStarted;
    }

    @Override
    public void answerWithoutState(Ask ask, String path) {
        ask.complete(false);
    }

    private static final class RequestCodec implements Codec<LookupRequest> {
        @Override
        public void write(Packer out, LookupRequest request) {
            out.packString(request.id);
        }

        @Override
        public LookupRequest read(Unpacker in) {
            return new LookupRequest(in.unpackString());
        }
    }
}
