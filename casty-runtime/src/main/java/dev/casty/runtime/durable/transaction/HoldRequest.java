package dev.casty.runtime.durable.transaction;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.RuntimeRequest;
import dev.casty.runtime.durable.format.ArrayCodec;
import dev.casty.spi.MessageCodecs;

/**
 * Asks an actor for a hold, and carries the first step. It is an ordinary ask, so it finds the actor's owner and waits in the
 * mailbox like any message. The ask's timeout limits the hold.
 */
public final class HoldRequest implements RuntimeRequest {
    /** The stable name of this message. No class can have it. */
    public static final String NAME = "(hold for a transaction)";

    /** The codecs of this message and its reply. */
    public static final MessageCodecs CODECS = MessageCodecs.builder()
            .message(
                    NAME,
                    new ArrayCodec<>(5, HoldRequest::write, HoldRequest::read),
                    new ArrayCodec<>(2, HoldRequest::writeGrant, HoldRequest::readGrant))
            .build();

    final Attempt attempt;
    final Portable<Step> step;

    /**
     * One run of a transaction's block.
     *
     * @param coordinator the name of the caller's node
     * @param requestId the id of an idempotent transaction, or an empty string
     * @param retryMillis the time from the first attempt that may have been committed to the timeout, or 0 if there is none
     * @param followsQueued whether its holds may begin while earlier commits are only queued, which is never so on another node
     */
    record Attempt(long number, String coordinator, String requestId, long retryMillis, boolean followsQueued) {
        boolean hasId() {
            return !requestId.isEmpty();
        }
    }

    /** The reply. Later steps go straight to the node, because the mailbox and the actor's route may be blocked by the hold. */
    record Grant(String node, Portable<StepResult> result) {}

    HoldRequest(Attempt attempt, Portable<Step> step) {
        this.attempt = attempt;
        this.step = step;
    }

    public boolean followsQueued() {
        return attempt.followsQueued();
    }

    @Override
    public void answerWithoutState(Ask ask, String path) {
        ask.fail(new IllegalStateException(path + " must be durable to take part in a transaction"));
    }

    /** Its transaction may hold the actors that would have to make room. */
    @Override
    public boolean isUrgent() {
        return true;
    }

    @Override
    public boolean isForQuery() {
        return StepFormat.isForQuery(step);
    }

    private static void write(Packer out, HoldRequest request) {
        out.packLong(request.attempt.number());
        out.packString(request.attempt.coordinator());
        out.packString(request.attempt.requestId());
        out.packLong(request.attempt.retryMillis());
        out.packBinary(request.step.bytes());
    }

    private static HoldRequest read(Unpacker in) {
        return new HoldRequest(
                new Attempt(in.unpackLong(), in.unpackString(), in.unpackString(), in.unpackLong(), false),
                new Portable<>(in.unpackBinary()));
    }

    private static void writeGrant(Packer out, Grant grant) {
        out.packString(grant.node());
        out.packBinary(grant.result().bytes());
    }

    private static Grant readGrant(Unpacker in) {
        return new Grant(in.unpackString(), new Portable<>(in.unpackBinary()));
    }
}
