package dev.casty.tests.rollout;

import dev.casty.tests.readmodels.Application;
import java.io.IOException;
import java.nio.file.Path;

/** The releases of a wallet whose balance changes from euros to cents. */
final class WalletReleases {
    private static final String WALLET = """
        @Actor @Durable @Queryable @Keyed("wallet") %s
        final class Wallet {
            record Add(long cents%s) {}
            record Get() {}
            Wallet(String id) {}
            %s
        }
        """;
    private static final String EUROS = """
        int euros;
        @On void add(Add add) { euros += (int) (add.cents() / 100); }
        @On long get(Get get) { return euros * 100L; }
        """;
    private static final String CENTS = """
        long cents;
        record V1(int euros) {}
        record V2(long cents) {}
        @Migrate(from = 1) static V2 toCents(V1 old) {
            if (old.euros() == 13) throw new IllegalArgumentException("unlucky");
            return new V2(old.euros() * 100L);
        }
        @On void add(Add add) { cents += add.cents(); }
        @On long get(Get get) { return cents; }
        """;
    private static final String REVERT =
            "@Revert(to = 1) static V1 toEuros(V2 state) { return new V1((int) (state.cents() / 100)); }";
    private static final String COMMANDS = """
        case "add" -> { WalletRef.of(system, words[1]).ask(new Wallet.Add(Long.parseLong(words[2])%s)); yield ""; }
        case "once" -> { WalletRef.of(system, words[1]).once("id").ask(new Wallet.Add(Long.parseLong(words[2])%1$s)); yield ""; }
        case "get" -> WalletRef.of(system, words[1]).ask(new Wallet.Get());
        """;

    private WalletReleases() {}

    static Application euros(Path folder) throws IOException {
        return Application.compile(folder, WALLET.formatted("", "", EUROS), COMMANDS.formatted(""));
    }

    static Application cents(Path folder, boolean isFinal) throws IOException {
        return Application.compile(
                folder,
                WALLET.formatted("@StateVersion(2)", "", CENTS + (isFinal ? "" : REVERT)),
                COMMANDS.formatted(""));
    }

    /** The first release, with a note in each deposit. */
    static Application withNote(Path folder, String declaration, String value) throws IOException {
        return Application.compile(
                folder,
                WALLET.formatted("", ", " + declaration + " note", EUROS),
                COMMANDS.formatted(", words.length > 3 ? " + value + " : null"));
    }
}
