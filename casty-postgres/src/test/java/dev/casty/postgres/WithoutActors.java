package dev.casty.postgres;

import dev.casty.journal.OpenJournal;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;

/** Hides the tests' actors from a journal, which then has no backfill that uses its connections. */
final class WithoutActors extends ClassLoader {
    private WithoutActors() {
        super(WithoutActors.class.getClassLoader());
    }

    static OpenJournal open(PostgresJournal journal) {
        var before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(new WithoutActors());
        try {
            return journal.open();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    @Override
    public Enumeration<URL> getResources(String name) {
        return Collections.emptyEnumeration();
    }
}
