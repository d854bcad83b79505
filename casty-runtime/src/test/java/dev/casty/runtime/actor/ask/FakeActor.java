package dev.casty.runtime.actor.ask;

import dev.casty.runtime.actor.host.ActorEndpoint;
import org.jspecify.annotations.Nullable;

/** A receiver of asks that can itself be blocked on an ask. */
public final class FakeActor implements ActorEndpoint {
    private final String path;
    private @Nullable AskWait wait;

    public FakeActor(String path) {
        this.path = path;
    }

    AskWait waitIn(BlockingAsk ask) {
        wait = new AskWait(this, ask, false);
        return wait;
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public void deliver(Object element) {}

    @Override
    public void deadLetter(Object message, String reason) {}

    @Override
    public @Nullable AskWait currentWait() {
        return wait;
    }
}
