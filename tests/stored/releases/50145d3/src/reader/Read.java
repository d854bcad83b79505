package reader;

import dev.casty.tests.stored.reader.Check;
import dev.casty.tests.stored.reader.StoredJournal;
import state.Account;
import state.AccountRef;
import state.Arrays;
import state.ArraysRef;
import state.Branch;
import state.BranchRef;
import state.Containers;
import state.ContainersRef;
import state.Door;
import state.DoorRef;
import state.Edited;
import state.EditedRef;
import state.GreeterRef;
import state.Growing;
import state.GrowingRef;
import state.Named;
import state.NamedRef;
import state.Numbers;
import state.NumbersRef;
import state.Refs;
import state.RefsRef;
import state.Shapes;
import state.ShapesRef;
import state.Values;
import state.ValuesRef;

/**
 * Checks the whole state of each actor in the journals of single processes. Some actors are then changed and read
 * again, from old and new entries together.
 */
public final class Read {
    private Read() {}

    static void values(StoredJournal journal) {
        for (int run = 0; run < 2; run++) {
            try (var opened = new Opened(journal)) {
                NumbersRef numbers = opened.expect(
                        "numbers", NumbersRef.spec(), ref -> ref.ask(new Numbers.Read()), Expected.NUMBERS);
                opened.expect("no-numbers", NumbersRef.spec(), ref -> ref.ask(new Numbers.Read()), Expected.NO_NUMBERS);
                ValuesRef values =
                        opened.expect("values", ValuesRef.spec(), ref -> ref.ask(new Values.Read()), Expected.VALUES);
                ShapesRef shapes =
                        opened.expect("shapes", ShapesRef.spec(), ref -> ref.ask(new Shapes.Read()), Expected.SHAPES);
                opened.expect("arrays", ArraysRef.spec(), ref -> ref.ask(new Arrays.Read()), Expected.ARRAYS);
                opened.expect(
                        "containers", ContainersRef.spec(), ref -> ref.ask(new Containers.Read()), Expected.CONTAINERS);
                opened.expect("named", NamedRef.spec(), ref -> ref.ask(new Named.Read()), Expected.NAMED);
                opened.system().actor("greeter", GreeterRef.spec());
                RefsRef refs = opened.expect("refs", RefsRef.spec(), ref -> ref.ask(new Refs.Read()), Expected.REFS);
                Check.equal("refs that are used", Expected.SPOKEN, refs.ask(new Refs.Speak()));
                opened.expect("open", DoorRef.spec(), ref -> ref.ask(new Door.Read()), "open, closed 1 times\n");
                opened.expect("account", AccountRef.spec(), ref -> ref.ask(new Account.Read()), Expected.ACCOUNT);
                opened.expect("branch", BranchRef.spec("Bonn"), ref -> ref.ask(new Branch.Read()), Expected.BRANCH);
                // The second run also reads these changes.
                numbers.ask(new Numbers.Empty());
                numbers.ask(new Numbers.Fill());
                values.ask(new Values.Fill());
                shapes.ask(new Shapes.Touch());
            }
        }
        try (var opened = new Opened(journal)) {
            DoorRef door = opened.expect("door", DoorRef.spec(), ref -> ref.ask(new Door.Read()), "sealed by eve\n");
            door.ask(new Door.Open());
            Check.equal("the behaviour below", "locked with 7219 for [ada, bob]\n", door.ask(new Door.Read()));
            door.ask(new Door.Open());
            Check.equal("and below that", "closed 1 times\n", door.ask(new Door.Read()));
        }
        try (var opened = new Opened(journal)) {
            opened.expect("door", DoorRef.spec(), ref -> ref.ask(new Door.Read()), "closed 1 times\n");
        }
    }

    static void edits(StoredJournal journal) {
        try (var opened = new Opened(journal)) {
            opened.expect("edited", EditedRef.spec(), ref -> ref.ask(new Edited.Read()), Expected.EDITED);
            EditedRef half = opened.expect(
                    "half-edited", EditedRef.spec(), ref -> ref.ask(new Edited.Read()), Expected.HALF_EDITED);
            half.ask(new Edited.Edit(Edited.EDITS - 1));
        }
        try (var opened = new Opened(journal)) {
            opened.expect("half-edited", EditedRef.spec(), ref -> ref.ask(new Edited.Read()), Expected.EDITED);
        }
    }

    private static void growing(Opened opened, String name, String expected) {
        opened.expect(name, GrowingRef.spec(), ref -> ref.ask(new Growing.Read()), expected);
    }

    static void deleted(StoredJournal journal) {
        try (var opened = new Opened(journal)) {
            for (int i = 0; i < 40; i++) {
                var expected = i % 4 == 0 ? Expected.KEPT : i == 1 ? Expected.AGAIN : Expected.NEW;
                growing(opened, "actor-" + i, expected);
            }
        }
    }

    static void longer(StoredJournal journal) {
        for (int run = 0; run < 2; run++) {
            try (var opened = new Opened(journal)) {
                growing(opened, "one", run == 0 ? Expected.LONG_ONE : Expected.LONG_ONE_MORE);
                growing(opened, "two", Expected.LONG_TWO);
                if (run == 0) {
                    opened.system().actor("one", GrowingRef.spec()).ask(new Growing.Add(200, 400));
                }
            }
        }
    }

    static void large(StoredJournal journal) {
        try (var opened = new Opened(journal)) {
            growing(opened, "large", Expected.LARGE);
        }
    }

    static void snapshots(StoredJournal journal) {
        try (var opened = new Opened(journal)) {
            growing(opened, "growing", Expected.GROWING);
            growing(opened, "small", Expected.SMALL);
        }
    }

    /** The writing process was killed under load. Each actor must have its last acknowledged step. */
    static void killed(StoredJournal journal) {
        try (var opened = new Opened(journal)) {
            for (int i = 0; i < Expected.KILLED.size(); i++) {
                growing(opened, "actor-" + i, Expected.KILLED.get(i));
            }
        }
    }
}
