package dev.casty.postgres;

import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.postgres.Freezer.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.awaitility.core.ConditionFactory;

/**
 * Two processes on tables of their own, and the steps that take one of them, the <i>subject</i>, through a lease
 * protocol. A run freezes the subject before a statement of a step, while its <i>peer</i> changes the actors that the
 * subject has in memory. {@link GuestbookOracle} checks every reply, and both processes must serve again afterward.
 */
abstract class FreezeScript implements AutoCloseable {
    static final Duration ASK_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** Whether a step sends a statement can depend on timing. */
    private static final int ATTEMPTS = 3;

    /** Exceeds the number of statements in one round of heartbeats. */
    private static final int IDLE_STATEMENTS = 6;

    final Sql sql;
    final Duration lease;
    final Freezer subjectFreezer = new Freezer();
    final Freezer peerFreezer = new Freezer();

    volatile ActorSystem subject;
    ActorSystem peer;

    /** The actors of the current run, named after the processes that write to them during the freeze. */
    GuestbookOracle ofSubject;

    GuestbookOracle ofPeer;
    GuestbookOracle ofBoth;

    /** Like {@link #ofBoth}, but it begins on the peer in a cluster. */
    GuestbookOracle moving;

    private final List<GuestbookOracle> used = new ArrayList<>();
    private int lastNumber;

    /**
     * A part of the protocol. Only the statements of its action are freeze points.
     *
     * @param isIdle whether it consists of periodic statements, which the other steps send too
     */
    record Step(String name, boolean isIdle, Runnable preparation, Runnable action) {
        Step(String name, Runnable preparation, Runnable action) {
            this(name, false, preparation, action);
        }
    }

    FreezeScript(Sql sql, Duration lease) {
        this.sql = sql;
        this.lease = lease;
    }

    abstract ActorSystem start(Freezer freezer);

    abstract List<Step> steps();

    /** Returns an unused actor that this system hosts whenever both processes are running. */
    abstract GuestbookOracle bookOn(ActorSystem host, String description);

    /** Returns the values of {@link FreezePoint#isOfferedBack} that the protocol has. */
    List<Boolean> offers() {
        return List.of(false);
    }

    /** Returns when the peer has offered the lease to the frozen subject. It may leave the peer frozen. */
    void offerBack() {
        throw new UnsupportedOperationException("this protocol has no offers");
    }

    /** Returns the steps that every protocol has. */
    List<Step> commonSteps() {
        return List.of(
                new Step("hold", true, () -> {}, this::idle),
                new Step("write", () -> {}, () -> sign(ofSubject, subject)),
                new Step("repeat a batch", () -> breakBatch(Fault.LOST_REQUEST), () -> sign(ofSubject, subject)),
                new Step("confirm a batch", () -> breakBatch(Fault.LOST_RESPONSE), () -> sign(ofSubject, subject)),
                new Step("evict", this::freezePeer, () -> sign(moving, subject)),
                new Step("join", this::closeSubject, this::tryToJoin),
                new Step("leave", () -> {}, this::closeSubject));
    }

    // ---- runs

    /** Returns the names of the statements that the subject sends in a step. */
    Set<String> discover(String name) {
        var step = prepare(name, "without a freeze in " + name);
        var statements = subjectFreezer.record(step.action());
        finish();
        return statements;
    }

    /** Returns false if the subject has not sent the statement. */
    boolean run(FreezePoint point) {
        for (int i = 0; i < ATTEMPTS; i++) {
            var step = prepare(point.step(), point.toString());
            var trap = subjectFreezer.freezeAt(point.statement()::equals, point.fault());
            var action = inBackground(step.action());
            join("the step, up to the statement", CompletableFuture.anyOf(trap.sprung(), action));
            boolean isReached = !subjectFreezer.remove(trap);
            if (isReached) {
                join("the statement", trap.sprung());
                writeDuringFreeze(point);
            }
            join("the rest of the step", action);
            finish();
            if (isReached) {
                return true;
            }
        }
        return false;
    }

    private Step prepare(String name, String description) {
        peer = peer == null ? start(peerFreezer) : peer;
        subject = subject == null ? start(subjectFreezer) : subject;
        ofSubject = bookOn(subject, "the subject's actor, " + description);
        ofPeer = bookOn(subject, "the peer's actor, " + description);
        ofBoth = bookOn(subject, "the common actor, " + description);
        moving = bookOn(peer, "the moving actor, " + description);
        used.addAll(books());
        books().forEach(each -> sign(each, subject));
        var step = steps().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        step.preparation().run();
        return step;
    }

    private void writeDuringFreeze(FreezePoint point) {
        var minimum = inBackground(this::outlastLease);
        peerFreezer.thaw();
        var requests = new ArrayList<CompletableFuture<?>>();
        List.of(ofSubject, ofBoth, moving).forEach(each -> requests.add(askSubject(each::sign)));
        List.of(ofPeer, ofBoth, moving).forEach(each -> sign(each, peer));
        books().forEach(each -> requests.add(askSubject(each::read)));
        join("the freeze", minimum);
        if (point.isOfferedBack()) {
            offerBack();
        }
        subjectFreezer.thaw();
        requests.forEach(each -> join("a request to the subject", each));
        peerFreezer.thaw();
    }

    private CompletableFuture<?> askSubject(Consumer<ActorSystem> request) {
        var system = subject;
        return inBackground(() -> {
            try {
                if (system != null) {
                    request.accept(system);
                }
            } catch (RuntimeException _) {
                // A failure promises nothing.
            }
        });
    }

    /** The subject reads first, because a request to the peer could make it revalidate its actors. */
    private void finish() {
        peerFreezer.thaw();
        subjectFreezer.removeTraps();
        if (subject != null) {
            books().forEach(each -> read(each, subject));
        }
        books().forEach(each -> read(each, peer));
    }

    /** Closes both processes, and has a new one check what the database has of all runs. */
    void audit() {
        close();
        try (var fresh = start(new Freezer())) {
            used.forEach(each -> read(each, fresh));
        }
    }

    // ---- parts of steps

    private List<GuestbookOracle> books() {
        return List.of(ofPeer, ofSubject, ofBoth, moving);
    }

    GuestbookOracle newBook(String description) {
        return new GuestbookOracle(++lastNumber, description);
    }

    /** Waits until all periodic statements have become due, and the subject has sent them, however slow it is. */
    void idle() {
        outlastLease();
        long before = subjectFreezer.statements();
        waiting("the subject sends its periodic statements")
                .until(() -> subjectFreezer.statements() >= before + IDLE_STATEMENTS);
    }

    private void outlastLease() {
        try {
            Thread.sleep(lease.multipliedBy(4).dividedBy(3));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void breakBatch(Fault fault) {
        subjectFreezer.breakAt(name -> name.contains("WriterSession.write"), fault);
    }

    void freezePeer() {
        sign(moving, peer);
        peerFreezer.freeze();
    }

    void evictSubject() {
        subjectFreezer.freeze();
        sign(ofPeer, peer);
    }

    private void tryToJoin() {
        try {
            subject = start(subjectFreezer);
        } catch (RuntimeException _) {
            // A start may fail with its connection. That of the next run must succeed.
        }
    }

    private void closeSubject() {
        if (subject != null) {
            subject.close();
            subject = null;
        }
    }

    static void sign(GuestbookOracle book, ActorSystem system) {
        retry(system.name() + " signs " + book, () -> {
            book.sign(system);
            return true;
        });
    }

    private static void read(GuestbookOracle book, ActorSystem system) {
        retry(system.name() + " reads " + book, () -> {
            book.read(system);
            return true;
        });
    }

    /** Repeats a request while it fails or returns false. A wrong reply is an error, and ends the wait. */
    static void retry(String goal, Callable<Boolean> request) {
        waiting(goal).ignoreExceptionsInstanceOf(RuntimeException.class).until(request);
    }

    static ConditionFactory waiting(String goal) {
        return await(goal)
                .atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .pollInSameThread()
                .dontCatchUncaughtExceptions();
    }

    private static CompletableFuture<Void> inBackground(Runnable task) {
        return CompletableFuture.runAsync(task, Thread.ofPlatform().daemon()::start);
    }

    private static void join(String name, CompletableFuture<?> task) {
        var limit = LIMIT.multipliedBy(2);
        try {
            task.get(limit.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new AssertionError("waited " + limit.toMinutes() + " minutes for " + name, e);
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        subjectFreezer.removeTraps();
        subjectFreezer.thaw();
        peerFreezer.thaw();
        closeSubject();
        if (peer != null) {
            peer.close();
            peer = null;
        }
    }
}
