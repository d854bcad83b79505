package dev.casty.tests.handover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Jvm;
import dev.casty.tests.fixtures.TestSchema;
import dev.casty.tests.handover.bank.BankProcess;
import dev.casty.tests.handover.bank.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** A running {@link BankProcess}. Thread-safe. */
final class Instance {
    static final Duration PATIENCE = Duration.ofSeconds(90);

    /** The reply to a request that a load balancer would not have sent, because the instance is being stopped. */
    static final String CLOSED = Request.FAILED + "the instance takes no more requests";

    private final String name;
    private final Process process;
    private final Map<String, CompletableFuture<String>> open = new ConcurrentHashMap<>();
    private final CompletableFuture<String> ready = new CompletableFuture<>();
    private long requests;
    private boolean isClosed;

    Instance(String name, Build build, TestSchema schema, Path folder) throws IOException {
        this.name = name;
        var mails = "-Dbank.mails=" + folder.resolve(Mails.FILE);
        process = Jvm.of(build.classPath(), BankProcess.class.getName(), "-Xmx256m", "-Dbank.instance=" + name, mails)
                .command(schema.url(), schema.name())
                .redirectError(folder.resolve(name + ".log").toFile())
                .start();
        open.put(BankProcess.READY, ready);
        Thread.ofPlatform().daemon().name(name).start(this::readReplies);
    }

    void awaitReady() {
        assertThat(ready).as("the start of %s", name).succeedsWithin(PATIENCE);
        assertThat(ready.join()).as("the start of %s", name).isEqualTo(Request.DONE);
    }

    synchronized CompletableFuture<String> send(Request request) {
        if (isClosed) {
            return CompletableFuture.completedFuture(CLOSED);
        }
        var reply = new CompletableFuture<String>();
        var number = Long.toString(++requests);
        open.put(number, reply);
        try {
            process.outputWriter(UTF_8).append(number + " " + request + "\n").flush();
        } catch (IOException e) {
            reply.complete(Request.FAILED + e);
        }
        return reply.completeOnTimeout(Request.FAILED + "no reply", PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    void signal(String signal) throws IOException, InterruptedException {
        Jvm.run(new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid())))
                .requireSuccess();
    }

    void stop() throws IOException {
        synchronized (this) {
            isClosed = true;
            process.getOutputStream().close();
        }
        assertThat(process.onExit()).as("the shutdown of %s", name).succeedsWithin(PATIENCE);
        assertThat(process.exitValue()).as("the exit status of %s", name).isZero();
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    private void readReplies() {
        try (var replies = process.inputReader(UTF_8)) {
            replies.lines().forEach(this::complete);
        } catch (IOException | UncheckedIOException killed) {
            // The stream was closed with the process.
        }
        synchronized (this) {
            isClosed = true;
        }
        open.values().forEach(each -> each.complete(Request.FAILED + name + " has ended"));
    }

    private void complete(String line) {
        var parts = line.split(" ", 2);
        var reply = open.remove(parts[0]);
        if (reply == null) {
            System.out.println(name + ": " + line); // a message of the JVM
        } else {
            reply.complete(parts[1]);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
