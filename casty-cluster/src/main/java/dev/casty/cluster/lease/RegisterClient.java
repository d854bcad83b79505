package dev.casty.cluster.lease;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.transport.Loop;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the authority's registers, and delivers the results on the loop. The result is null if the outcome
 * is not known in time, or if the journal's generation has changed: a version read before a loss of commits may denote
 * a different value afterwards.
 */
public final class RegisterClient {
    private final Authority authority;
    private final Loop loop;
    private final GenerationMonitor generations;

    /** Creates registers whose answers don't depend on the journal's generation. */
    public RegisterClient(Authority authority, Loop loop) {
        this(authority, loop, GenerationMonitor.constant(loop));
    }

    public RegisterClient(Authority authority, Loop loop, GenerationMonitor generations) {
        this.generations = generations;
        this.authority = authority;
        this.loop = loop;
    }

    /** Returns the generation that the versions of registers belong to. */
    long generation() {
        return generations.generation();
    }

    public void read(String name, Consumer<@Nullable Register> callback) {
        execute(() -> authority.read(name), callback);
    }

    public void change(String name, long version, byte[] value, Consumer<@Nullable Register> callback) {
        execute(() -> authority.change(name, version, value), callback);
    }

    private void execute(Supplier<CompletableFuture<Register>> operation, Consumer<@Nullable Register> callback) {
        long generation = generation();
        if (!generations.isCurrent(generation)) {
            loop.execute(() -> callback.accept(null));
            return;
        }
        var _ = operation
                .get()
                .whenComplete((register, failure) ->
                        loop.execute(() -> callback.accept(generations.isCurrent(generation) ? register : null)));
    }
}
