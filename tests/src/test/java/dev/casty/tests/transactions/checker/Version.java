package dev.casty.tests.transactions.checker;

import dev.casty.ActorSystem;
import dev.casty.testkit.Release;
import dev.casty.tests.docs.Compiled;
import dev.casty.tests.guarantees.release.Sources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A release of the checker's actors. */
record Version(Release release, Banks banks) {
    /** Connects to a system that runs the release. */
    public interface Banks {
        Bank on(ActorSystem system);
    }

    private static final class TypedBanks implements Banks {
        @Override
        public Bank on(ActorSystem system) {
            return new TypedBank(system);
        }
    }

    /** Compiled on first use. */
    private static final class Second {
        static final Version VERSION = of(Release.of(List.of(compile())));
    }

    static Version first() {
        return of(Release.current());
    }

    /** Adds a view, a field and a message's component, and renames a field and a step. */
    static Version second() {
        return Second.VERSION;
    }

    private static Version of(Release release) {
        return new Version(release, release.client(Banks.class, TypedBanks.class));
    }

    private static Path compile() {
        try {
            var sources = new Sources(Version.class.getPackageName(), "{Ledger,Name,Payment,TypedBank}.java");
            change(sources);
            var folder = Files.createTempDirectory("casty-release");
            var compiled = Compiled.withCasty(folder, sources.files());
            try (var files = Files.walk(folder)) {
                files.forEach(each -> each.toFile().deleteOnExit());
            }
            if (!compiled.succeeded()) {
                throw new IllegalStateException("the second release must compile:\n" + compiled.output());
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void change(Sources sources) {
        sources.replace(
                "Ledger",
                "record Read",
                "record Row(@Indexed int cents) {} @View Row row() { return new Row(balance); } $0");
        sources.replace("TypedBank", "return false", "return true");
        sources.replace("TypedBank", "OptionalInt.empty\\(\\)", """
            LedgerRef.view(system).centsAtLeast(0).stream()
                    .filter(each -> each.key().equals(String.valueOf(key)))
                    .mapToInt(each -> each.row().cents())
                    .findFirst()\
            """);

        sources.replace("Ledger", "int balance = ", "int bookings; @StableName(\"balance\") $0");
        sources.replace("Ledger", "balance \\+=", "bookings++; $0");
        sources.replace("Ledger", "(?<!\")\\bbalance\\b", "funds");

        sources.replace(
                "Ledger",
                "int amount\\) \\{",
                "int amount, java.util.Optional<String> note) { Book(int operation, int amount) { this(operation,"
                        + " amount, java.util.Optional.empty()); }");
        sources.replace("Payment", "void pay", "@StableName(\"pay\") void charge");
    }
}
