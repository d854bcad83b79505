import dev.casty.Behavior;
import dev.casty.Recipient;
import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

@Actor(methods = true)
final class OperationArguments extends HandlesCounter {
    static final class Counter {
        int count;
    }

    static final class Signal {
        int count;
    }

    static final class Reading {
        int count;
    }

    @On
    void mutable(
            String name,
            ArrayList<String> names, // CASTY-0602 "the argument names of OperationArguments.mutable can" "List.copyOf"
            int[] numbers, // CASTY-0602
            Date due, // CASTY-0602 "the Date in the argument due of OperationArguments.mutable"
            List<Counter> counters, // CASTY-0602 "Counter.count in the argument counters of"
            @SuppressWarnings("CASTY-0602") Counter suppressed) {}

    @On
    void immutable(
            OperationArgumentsContext ctx,
            List<String> names,
            byte[] data,
            OperationArgumentsRef peer,
            Recipient<String> listener,
            List<OperationArgumentsOp> operations,
            ReplyTo<Counter> replyTo) {
        replyTo.send(new Counter());
    }

    /** Never sees its message. */
    @On(Signal.class)
    void signal() {}

    @On(Reading.class)
    void reading(Reading reading) {} // CASTY-0602 "] Reading.count can"

    /** Remains the handler of a message. */
    @On
    @Override
    void count(Counter counter) {} // CASTY-0602 "] Counter.count can"

    static final class Closed implements Behavior {
        @On(OperationArgumentsOp.class)
        void operation(OperationArgumentsOp operation, OperationArgumentsContext ctx) {
            ctx.stash();
        }

        @On(Signal.class)
        void signal() {}

        @On(Reading.class)
        void reading() {}

        @On(Counter.class)
        void counter() {}
    }
}

abstract class HandlesCounter {
    @On
    abstract void count(OperationArguments.Counter counter);
}

@Actor(methods = true)
@Durable
final class Archive {
    record Batch(List<String> items) {}

    @On
    void store(String label, List<String> items) {}

    @On
    void storeBatch(Batch batch) {}

    @On
    void reply(List<String> items) {}
}

@Actor(methods = true)
final class Collector {
    record GetItems() {}

    final List<String> items = new ArrayList<>();

    @On
    void add(String item) {
        items.add(item);
    }

    @On
    List<String> items() {
        return items; // CASTY-0608
    }

    @On(GetItems.class)
    List<String> itemsByMessage() {
        return items; // CASTY-0608
    }

    @On
    List<String> copy() {
        return List.copyOf(items);
    }

    @On
    void share(ArchiveRef archive) {
        archive.send().store("a", items); // CASTY-0608 "items is shared with Archive.store" "List.copyOf(items)"
        archive.askAsync().store("a", Collections.unmodifiableList(items)); // CASTY-0608
        archive.once("id").askAsync().store("a", items); // CASTY-0608
        archive.send().storeBatch(new Archive.Batch(items)); // CASTY-0608
        archive.send(new ArchiveOp.Store("a", items)); // CASTY-0608
        archive.send().send(new ArchiveOp.Store("a", items)); // CASTY-0608

        archive.send().store("a", List.copyOf(items));
        archive.store("a", items);
        archive.ask(Duration.ofSeconds(1)).store("a", items);
        archive.once("id").store("a", items);
        archive.reply(items);
    }
}

final class PlainCaller {
    void clearsAfterAskAsync(ArchiveRef archive) {
        List<String> items = new ArrayList<>();
        var stored = archive.askAsync().store("a", items); // CASTY-0608 "items is shared with Archive.store, but the caller"
        items.clear();
        stored.join();
    }

    void reusesItsBatch(ArchiveRef archive, List<String> all) {
        var batch = new ArrayList<String>();
        for (var each : all) {
            batch.add(each);
            if (batch.size() == 10) {
                archive.send().storeBatch(new Archive.Batch(batch)); // CASTY-0608 "List.copyOf(batch)"
            }
            batch.clear();
        }
    }

    void waitsFirst(ArchiveRef archive) {
        var items = new ArrayList<String>();
        archive.store("a", items);
        items.clear();
        archive.askAsync().store("a", items).join();
        items.clear();
        var stored = archive.askAsync().store("a", items);
        stored.join();
        items.clear();
        archive.send().store("a", items);
        archive.reply(List.of());
        items.clear();
    }

    void sharesNothing(ArchiveRef archive) {
        var items = new ArrayList<String>();
        archive.send().store("a", List.copyOf(items));
        items.add("b");
        archive.send().store(items.removeFirst(), items);
        items = new ArrayList<>();
        items.add("c");
    }

    void sharesOnPurpose(ArchiveRef archive) {
        List<String> items = new CopyOnWriteArrayList<>();
        archive.send().store("a", items);
        items.add("b");
    }

    CompletableFuture<Void> modifiesOnAnotherPath(ArchiveRef archive, int path) {
        var items = new ArrayList<String>();
        if (path == 0) {
            return archive.askAsync().store("a", items);
        } else if (path == 1) {
            archive.send().store("a", items);
            return null;
        }
        items.add("b");
        if (path == 2) {
            archive.send().store("a", items);
        } else {
            items.clear();
        }
        return null;
    }

    /** Only operations are checked outside actors. */
    void sendsAMessage(EscapesRef ref) {
        var items = new ArrayList<String>();
        ref.send(new Escapes.Batch(items));
        items.clear();
    }
}
