package bank;

import static dev.casty.tests.stored.reader.Check.equal;
import static dev.casty.tests.stored.reader.Check.patiently;
import static dev.casty.tests.stored.reader.Check.soon;

import dev.casty.ActorSystem;
import dev.casty.NoReplyException;
import dev.casty.RequestConflictException;
import dev.casty.saga.SagaStatus;
import dev.casty.tests.stored.reader.Check;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * One topic of the stored data. Everything that a reader does is idempotent, and is repeated until it has an answer.
 */
abstract class Contents {
    /** {@code then} has the facts that the writing process has recorded. */
    record Store(ActorSystem system, World world, String place, Map<String, String> then) {}

    final Store store;
    final ActorSystem system;
    final World world;
    final Bank bank;

    Contents(Store store) {
        this.store = store;
        system = store.system();
        world = store.world();
        bank = new Bank(system);
    }

    /** Runs in the application that wrote last, whose process is then killed. */
    abstract void read() throws Exception;

    /** Runs in the later application, which wrote first and was rolled back. */
    abstract void reread() throws Exception;

    void hasFacts(String... names) throws Exception {
        for (var name : names) {
            soon("whether a handler has reported " + name, true, () -> world.facts.containsKey(name));
        }
    }

    /** Waits for work to continue by itself, with the ids that it had. */
    void hasResumed(String... names) throws Exception {
        hasFacts(names);
        List.of(names).forEach(each -> equal(each, store.then().get(each), world.facts.get(each)));
    }

    void hasBalances(String expected, String... names) throws Exception {
        soon("the balances of " + List.of(names), expected, () -> bank.balances(names));
    }

    void freeze(String wallet, boolean isFrozen) throws Exception {
        Check.patiently(() -> bank.wallet(wallet).ask(new Wallet.Freeze(isFrozen)));
    }

    static String describe(SagaStatus status) {
        return status.hasEnded()
                ? status.phase().name()
                : (status.needsOperator() ? "operator at " : "at ") + status.step();
    }

    static List<Integer> range(int first, int last) {
        return IntStream.rangeClosed(first, last).boxed().toList();
    }

    /** Compares the first answer of an idempotent operation, which may be a refusal. */
    static void answers(String what, Object expected, Callable<?> operation) throws Exception {
        equal(what, expected, patiently(() -> {
            try {
                return operation.call();
            } catch (Declined e) {
                return e.describe();
            } catch (RequestConflictException e) {
                return "conflict";
            } catch (NoReplyException e) {
                return e.isErased() ? "erased" : e.getCause() instanceof Declined cause ? cause.describe() : "no reply";
            }
        }));
    }
}
