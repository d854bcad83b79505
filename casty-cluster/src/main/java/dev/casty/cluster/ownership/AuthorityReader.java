package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.transport.Loop;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Reads the registers that a node needs from an external coordination store before it can start, and retries until the
 * store responds. The store holds a random ID in a register. Nodes with different IDs reject each other, so a shard
 * never has two owners. Callbacks run on the loop.
 */
public final class AuthorityReader {
    /** The delay before a register is read again. */
    public static final long RETRY_NANOS = 250_000_000;

    private static final String ID_REGISTER = "origin";

    private final RegisterClient registers;
    private final Loop loop;
    private final RandomGenerator random;
    private boolean stopped;

    public AuthorityReader(Authority authority, Loop loop, RandomGenerator random) {
        registers = new RegisterClient(authority, loop);
        this.loop = loop;
        this.random = random;
    }

    public void read(String name, Consumer<Register> callback) {
        registers.read(name, orRetry(callback, () -> read(name, callback)));
    }

    /** Reports the store's ID, or 0 if it has none. */
    public void readId(LongConsumer callback) {
        read(ID_REGISTER, register -> callback.accept(idIn(register)));
    }

    /** Reports the store's ID, after creating it if necessary. */
    public void readOrCreateId(LongConsumer callback) {
        readId(id -> {
            if (id != 0) {
                callback.accept(id);
                return;
            }
            var created = ByteBuffer.allocate(Long.BYTES).putLong(random.nextLong(1, Long.MAX_VALUE));
            registers.change(
                    ID_REGISTER,
                    0,
                    created.array(),
                    orRetry(written -> callback.accept(idIn(written)), () -> readOrCreateId(callback)));
        });
    }

    private static long idIn(Register register) {
        return register.version() == 0 ? 0 : ByteBuffer.wrap(register.value()).getLong();
    }

    private Consumer<@Nullable Register> orRetry(Consumer<Register> callback, Runnable retry) {
        return register -> {
            if (stopped) {
                return;
            }
            if (register == null) {
                loop.schedule(RETRY_NANOS, retry);
            } else {
                callback.accept(register);
            }
        };
    }

    /** Ends all retries, and suppresses the remaining callbacks. */
    public void stop() {
        stopped = true;
    }
}
