package dev.casty.benchmarks.migration;

import dev.casty.ActorSystem;
import dev.casty.postgres.PostgresJournal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Enumeration;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import javax.tools.ToolProvider;

/**
 * A release of a wallet whose balance changes from euros to cents. It is compiled at run time, because both releases
 * define the same class. Systems that it starts see only its own actors.
 */
final class WalletRelease extends URLClassLoader {
    private static final String SOURCE = """
        package app;
        import dev.casty.ActorSystem;
        import dev.casty.annotation.*;
        @Actor @Durable @Queryable @Keyed("wallet") %s
        final class Wallet {
            record Add(long cents) {}
            Wallet(String id) {}
            %s
        }
        public final class Deposits implements java.util.function.ObjIntConsumer<ActorSystem> {
            public void accept(ActorSystem system, int wallet) {
                WalletRef.of(system, Integer.toString(wallet)).ask(new Wallet.Add(100));
            }
        }
        """;
    private static final String EUROS = """
        int euros;
        @On void add(Add add) { euros += (int) (add.cents() / 100); }
        """;
    private static final String CENTS = """
        long cents;
        record V1(int euros) {}
        record V2(long cents) {}
        @Migrate(from = 1) static V2 toCents(V1 old) { return new V2(old.euros() * 100L); }
        @On void add(Add add) { cents += add.cents(); }
        """;

    private WalletRelease(Path classes) throws IOException {
        super(new URL[] {classes.toUri().toURL()}, WalletRelease.class.getClassLoader());
    }

    static WalletRelease euros(Path folder) throws IOException {
        return compile(folder.resolve("euros"), SOURCE.formatted("", EUROS));
    }

    static WalletRelease cents(Path folder) throws IOException {
        return compile(folder.resolve("cents"), SOURCE.formatted("@StateVersion(2)", CENTS));
    }

    private static WalletRelease compile(Path folder, String source) throws IOException {
        var file = Files.writeString(Files.createDirectories(folder).resolve("Deposits.java"), source);
        var path = System.getProperty("java.class.path");
        String[] options = {"-proc:full", "-cp", path, "-d", folder.toString(), file.toString()};
        var output = new ByteArrayOutputStream();
        if (ToolProvider.getSystemJavaCompiler().run(System.in, output, output, options) != 0) {
            throw new IllegalStateException(output.toString(Charset.defaultCharset()));
        }
        return new WalletRelease(folder);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return name.startsWith("META-INF/casty/") ? findResources(name) : super.getResources(name);
    }

    ActorSystem start(String url) {
        return as(() -> ActorSystem.builder()
                .askTimeout(Duration.ofSeconds(30))
                .journal(PostgresJournal.at(url))
                .build());
    }

    /** Runs work with this release as the context class loader. */
    <T> T as(Supplier<T> work) {
        var before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(this);
        try {
            return work.get();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    /** Adds a euro to a wallet, and waits for the reply. */
    @SuppressWarnings("unchecked")
    void deposit(ActorSystem system, int wallet) {
        try {
            var deposits = loadClass("app.Deposits").getConstructor().newInstance();
            ((ObjIntConsumer<ActorSystem>) deposits).accept(system, wallet);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("app.Deposits can't be instantiated", e);
        }
    }
}
