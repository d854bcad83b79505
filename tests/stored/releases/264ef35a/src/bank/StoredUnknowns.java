package bank;

import static dev.casty.tests.stored.reader.Check.patiently;

import java.util.List;

/**
 * Fields and a component that the earlier application lacks. They survive its snapshots, and its erasure removes only
 * the sensitive one.
 */
final class StoredUnknowns extends Contents {
    private static final List<String> NAMES = List.of("kept", "erased", "later", "exported");

    StoredUnknowns(Store store) {
        super(store);
    }

    private ProfileRef profile(String name) {
        return ProfileRef.of(system, name);
    }

    private String fill(String name) {
        return profile(name).once("fill").ask(new Profile.Fill());
    }

    /** Writes enough for a snapshot. */
    private void rewrite(String name, String last) throws Exception {
        for (int number : range(10, 21)) {
            patiently(() -> profile(name).once(last + number).ask(new Profile.Note(("" + number).repeat(10_000))));
        }
        patiently(() -> profile(name).once(last).ask(new Profile.Note(last)));
    }

    @Override
    void read() throws Exception {
        for (var name : NAMES) {
            answers("profile " + name, "old 500", () -> profile(name).ask(new Profile.Read()));
            answers("the reply of profile " + name, name.equals("erased") ? "erased" : "555-0100", () -> fill(name));
        }
        rewrite("kept", "new");
        patiently(() -> profile("later").ask(new Profile.Forget()));
        patiently(() -> profile("exported").ask(new Profile.Forget()));
    }

    @Override
    void reread() throws Exception {
        for (var name : NAMES) {
            boolean isKept = name.equals("kept");
            answers(
                    "profile " + name,
                    isKept ? "new 500 EUR 70 555-0100" : "old 500 EUR 70 null",
                    () -> profile(name).ask(new Profile.Read()));
            answers("the reply of profile " + name, isKept ? "555-0100" : "erased", () -> fill(name));
        }
    }
}
