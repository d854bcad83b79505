package shop;

import static dev.casty.tests.stored.reader.Check.equal;
import static dev.casty.tests.stored.reader.Check.soon;
import static dev.casty.tests.stored.reader.Check.that;

import dev.casty.NoReplyException;
import dev.casty.tests.stored.reader.Check;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Erased actors, an erasure that waits for a delivery, and an actor that the reader erases. All erased values start
 * with {@link #SECRET}.
 */
final class StoredErasures extends Contents {
    static final String SECRET = "secret-of-";

    private static final List<String> NAMES = List.of("erased", "deleted", "pending", "later");

    StoredErasures(Store store) {
        super(store);
    }

    private AccountRef account(String name) {
        return AccountRef.of(system, name);
    }

    private String open(String name) {
        return account(name).once("open").ask(new Account.Open(20, SECRET + name));
    }

    @Override
    void read() throws Exception {
        hasResumed("same-mail");
        equal("a reply before its erasure", "opened for " + SECRET + "later", open("later"));
        Check.patiently(() -> account("later")
                .askAsync(new Account.Forget(false))
                .toCompletableFuture()
                .join());
        reread();
    }

    @Override
    void reread() throws Exception {
        for (var name : NAMES) {
            try {
                that("an erased request was answered with " + open(name), false);
            } catch (NoReplyException e) {
                that("the reply of account " + name + " is not marked as erased", e.isErased());
            }
        }
        soon(
                "the erased rows",
                List.of("erased null", "later null", "pending null"),
                () -> AccountRef.view(system).number(20).stream()
                        .map(each -> each.key() + " " + each.row().email())
                        .toList());
        soon("the deleted account", Optional.empty(), () -> AccountRef.find(system, "deleted"));
        soon("where erased values are left", List.of(), () -> {
            var places = placesWithSecrets();
            if (!places.isEmpty()) {
                Thread.sleep(2_000);
                system.inspector().operations().scrub().join();
            }
            return places;
        });
    }

    /**
     * Searches all tables or files, whatever they are, so that a copy which a conversion has left behind is found too.
     */
    private List<String> placesWithSecrets() throws Exception {
        var found = new ArrayList<String>();
        if (isDatabase) {
            var hex = HexFormat.of().formatHex(SECRET.getBytes(StandardCharsets.UTF_8));
            var queries =
                    sql.run("SELECT format('SELECT %L FROM %I.%I whole WHERE whole::text ~ %L', tablename, schemaname,"
                            + " tablename, '"
                            + SECRET + "|" + hex
                            + "') FROM pg_tables WHERE schemaname NOT IN ('pg_catalog', 'information_schema')");
            return sql.run(String.join(" UNION ", queries));
        }
        try (var files = Files.walk(Path.of(store.place()))) {
            for (var file : files.filter(each -> Files.isRegularFile(each) && !each.endsWith("lock"))
                    .toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(SECRET)) {
                    found.add(file.toString());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e); // compaction has removed a file, so the search is repeated
        }
        return found;
    }
}
