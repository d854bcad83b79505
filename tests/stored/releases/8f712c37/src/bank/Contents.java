package bank;

import static dev.casty.tests.stored.reader.Check.equal;
import static dev.casty.tests.stored.reader.Check.patiently;
import static dev.casty.tests.stored.reader.Check.soon;

import dev.casty.ActorSystem;
import dev.casty.NoReplyException;
import dev.casty.RequestConflictException;
import dev.casty.tests.stored.reader.Check;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * One topic of the stored data. Everything that a reader does is idempotent, and is repeated until it has an answer.
 */
abstract class Contents {
    /** {@code then} has the facts that the writing process has recorded. */
    record Store(ActorSystem system, World world, Map<String, String> then) {}

    final ActorSystem system;
    final World world;
    final Map<String, String> then;
    final Bank bank;

    Contents(Store store) {
        system = store.system();
        world = store.world();
        then = store.then();
        bank = new Bank(system);
    }

    /** Runs in the first process, which is then killed. */
    abstract void read() throws Exception;

    /** Checks what {@link #read} has left. */
    abstract void reread() throws Exception;

    void hasFacts(String... names) throws Exception {
        for (var name : names) {
            soon("whether a handler has reported " + name, true, () -> world.facts.containsKey(name));
        }
    }

    /** Retries an idempotent operation that has no result. */
    static void surely(Runnable operation) throws Exception {
        Check.patiently(() -> {
            operation.run();
            return true;
        });
    }

    /** Compares the first answer of an idempotent operation, which may be a refusal. */
    static void answers(String what, Object expected, Callable<?> operation) throws Exception {
        equal(what, expected, patiently(() -> {
            try {
                return operation.call();
            } catch (Declined e) {
                return "declined";
            } catch (RequestConflictException e) {
                return "conflict";
            } catch (NoReplyException e) {
                return "no reply";
            }
        }));
    }
}
