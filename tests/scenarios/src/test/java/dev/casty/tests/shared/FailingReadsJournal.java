package dev.casty.tests.shared;

import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.journal.SharedJournal;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Fails a cluster's reads of chosen keys, so that an outage hits one step of an activation. */
final class FailingReadsJournal implements SharedJournal {
    private final SharedJournal delegate;
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();

    FailingReadsJournal(SharedJournal delegate) {
        this.delegate = delegate;
    }

    void failReads(String key, int times) {
        failures.addAll(Collections.nCopies(times, key));
    }

    List<String> remainingFailures() {
        return List.copyOf(failures);
    }

    @Override
    public OpenJournal open() {
        return delegate.open();
    }

    @Override
    public OpenSharedJournal openShared() {
        var open = delegate.openShared();
        return (OpenSharedJournal) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {OpenSharedJournal.class},
                (proxy, method, arguments) -> method.getName().equals("readAsync") && failures.remove(arguments[0])
                        ? CompletableFuture.failedFuture(new JournalException("the database is down"))
                        : method.invoke(open, arguments));
    }
}
