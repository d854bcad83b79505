package dev.casty.runtime.actor.ask;

/**
 * The effect of a handler that will reply later. It does nothing unless the handler's changes can't be committed, in
 * which case it fails the ask at once, and the eventual reply is too late.
 */
public record DeferredReply(Ask ask) implements ReplyEffect {
    @Override
    public void release() {
        // The holder of the ReplyTo, or the handler's CompletionStage, supplies the reply.
    }
}
