package shop;

import static dev.casty.tests.stored.reader.Check.equal;
import static dev.casty.tests.stored.reader.Check.patiently;
import static dev.casty.tests.stored.reader.Check.soon;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.Consistency;
import dev.casty.tests.stored.reader.Check;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The expected contents of each journal. A stored reminder has been due since 2001, or is due in 2200. The one that
 * repeats since 2001 has an interval of 140 years, so it fires exactly once.
 */
final class Contents {
    static final Instant FAR = Instant.parse("2200-01-01T00:00:00.123Z");
    static final Duration WEEK = Duration.ofDays(7);

    private final ActorSystem system;
    private final World world;
    private final boolean isCluster;

    Contents(ActorSystem system, World world) {
        this.system = system;
        this.world = world;
        isCluster = system instanceof ClusterSystem;
    }

    private <R extends ActorRef> R actor(String name, ActorSpec<R> spec, ClusterScope scope) {
        return system.actor(name, isCluster ? spec.scope(scope) : spec);
    }

    private <R extends ActorRef> R actor(String name, ActorSpec<R> spec) {
        return actor(name, spec, ClusterScope.replicas(3));
    }

    /** Returns the scopes of the diaries with overdue reminders. */
    private Map<String, ClusterScope> scopes() {
        return !isCluster
                ? Map.of("diary", ClusterScope.cluster())
                : Map.of(
                        "diary", ClusterScope.replicas(3),
                        "one", ClusterScope.replicas(3).consistency(Consistency.ONE),
                        "single", ClusterScope.singleton(),
                        "plain", ClusterScope.cluster());
    }

    private DiaryRef diary(String name) {
        return actor(
                name,
                DiaryRef.spec("Ada", Optional.of(Sample.Colour.GREEN)),
                scopes().getOrDefault(name, ClusterScope.replicas(3)));
    }

    private ReceiverRef receiver(String name) {
        return actor(name, ReceiverRef.spec("as " + name));
    }

    private TillRef till() {
        return actor("till", TillRef.spec(), ClusterScope.cluster());
    }

    private void send(String sender, String receiver, int... numbers) throws Exception {
        for (int number : numbers) {
            patiently(() ->
                    done(() -> actor(sender, SenderRef.spec()).ask(new Sender.Send(receiver(receiver), number))));
        }
    }

    private static boolean done(Runnable action) {
        action.run();
        return true;
    }

    private void takes(String receiver, String... numbers) throws Exception {
        soon(
                "what " + receiver + " has taken",
                List.of(numbers),
                () -> receiver(receiver).ask(new Receiver.Read()));
    }

    void readStore() throws Exception {
        equal(
                "the store",
                Store.expected(),
                patiently(() -> actor("store", StoreRef.spec()).ask(new Store.Read())));
    }

    /** Spawns only the till until the pending work is done, because that work must resume by itself. */
    void read(Map<String, String> then, boolean isResent) throws Exception {
        till();
        for (var name : scopes().keySet()) {
            soon(
                    "reminders wake /" + name,
                    List.of("Ada GREEN 1", "Ada GREEN 2", "Ada GREEN 3"),
                    () -> once(world.of("/" + name)));
        }
        soon("a reminder wakes a child", List.of("Eve - 8"), () -> once(world.of("/shelf/diary")));
        soon(
                "deliveries go on",
                List.of("as stock 121", "as stock 122", "as stock 123"),
                () -> once(world.of("/stock")));
        soon("to another receiver, too", List.of("as packer 124"), () -> once(world.of("/packer")));
        soon("a call outside is made again", true, () -> world.ids.containsKey(126));
        if (isResent) {
            soon(
                    "a dead letter that was sent once more",
                    List.of("as other-press -13"),
                    () -> once(world.of("/other-press")));
        }

        for (int number : isResent ? List.of(121, 124, 126, -13) : List.of(121, 124, 126)) {
            equal("the id of delivery " + number, then.get("" + number), world.ids.get(number));
        }

        for (var name : scopes().keySet()) {
            soon(
                    "each reminder of /" + name + " has come once",
                    List.of("1", "2", "3"),
                    () -> diary(name).ask(new Diary.Read()));
            var pending = new ArrayList<String>();
            for (var each : List.of("first", "second", "repeated", "cancelled", "far")) {
                if (patiently(() -> diary(name).ask(new Diary.Cancel(each, "reading")))) {
                    pending.add(each);
                }
            }
            equal("what /" + name + " has still to come", List.of("repeated", "far"), pending);
        }
        var refs = patiently(() -> actor("shelf", ShelfRef.spec("Eve")).ask(new Shelf.Refs()));
        soon("the child", List.of("8"), () -> refs.getFirst().ask(new Diary.Read()));
        equal(
                "a ref brings back one that had left memory",
                true,
                patiently(() -> refs.getLast().ask(new Diary.Cancel("far", "reading"))));
        if (isCluster) {
            var tokens = patiently(() -> diary("diary").ask(new Diary.Tokens()));
            Check.that(
                    "the fencing token has grown: " + tokens,
                    tokens.getFirst() > 0 && tokens.getLast() > tokens.getFirst());
        }

        // New deliveries arrive after any repetition of the old ones, and after any revived dead letter.
        send("cart", "stock", 40);
        send("hasty", "last", 41);
        send("author", "press", 42);
        takes("stock", "20", "121", "122", "123", "40");
        takes("last", "30", "41");
        takes("press", "10", "12", "42");
        takes("packer", "124");
        takes("other-press", isResent ? new String[] {"-13"} : new String[0]);
        soon(
                "the answers from outside",
                List.of("25", "126"),
                () -> actor("cart", SenderRef.spec()).ask(new Sender.Read()));

        readStore();
        var stamp = "70000 2011-11-11T11:11:11.011Z Line[pieces=3, note=gift]";
        equal(
                "a small state",
                stamp,
                patiently(() -> actor("stamp", StampRef.spec()).ask(new Stamp.Read())));
        equal(
                "one that was deleted",
                "0 null null",
                patiently(() -> actor("gone", StampRef.spec()).ask(new Stamp.Read())));
        equal(
                "one of its own making",
                "8",
                patiently(() -> actor("saved", Stamp_SavedRef.spec()).ask(new Stamp.Read())));
        if (!isCluster) {
            equal(
                    "a later class",
                    "70000.0 2011-11-11T11:11:11.011Z Line[quantity=3, unit=Optional.empty] new",
                    actor("wider", Stamp_WiderRef.spec()).ask(new Stamp.Read()));
            Check.fails(
                    "a later class with another type",
                    RuntimeException.class,
                    "Instant",
                    () -> actor("mistaken", Stamp_MistakenRef.spec()).ask(new Stamp.Read()));
        }
    }

    /** Drops repetitions, because a handler in a cluster runs again if its change wasn't committed. */
    private static List<String> once(List<String> seen) {
        return seen.stream().distinct().toList();
    }
}
