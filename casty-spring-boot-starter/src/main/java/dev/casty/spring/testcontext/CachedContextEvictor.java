package dev.casty.spring.testcontext;

import dev.casty.cluster.ClusterConfig;
import dev.casty.journal.FileJournal;
import dev.casty.journal.Journal;
import dev.casty.journal.SharedJournal;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;

/**
 * Evicts the idle test contexts that hold the journal or the port of a system that is about to start. Each context has
 * its own instance.
 *
 * <p>Spring's test framework keeps a context open after its test class has finished, but two systems can't use these
 * resources at the same time. Spring reloads an evicted context if it is needed again. Only
 * {@link CachedContextListener} registers contexts, so nothing is ever evicted outside of tests.
 */
public final class CachedContextEvictor implements DisposableBean {
    private static final Logger LOG = LoggerFactory.getLogger(CachedContextEvictor.class);

    /** Static, because Spring's context cache is. */
    private static final Set<CachedContextEvictor> CACHED = ConcurrentHashMap.newKeySet();

    private final Set<Class<?>> runningTests = ConcurrentHashMap.newKeySet();
    private volatile Set<String> claimed = Set.of();
    private volatile Runnable eviction = () -> {};

    /** Records the resources of a system that is about to start, and evicts the idle test contexts that hold them. */
    public void claim(@Nullable Journal journal, @Nullable ClusterConfig cluster) {
        var wanted = new HashSet<String>();
        if (journal instanceof FileJournal) {
            wanted.add(journal.toString());
        } else if (journal instanceof SharedJournal) {
            // Two nodes could share it, but the idle one would then run actors with the beans of another test.
            wanted.add("the shared journal");
        }
        if (cluster != null && cluster.port() != 0) {
            wanted.add("port " + cluster.port());
        }
        claimed = wanted;
        for (var other : CACHED) {
            if (other.runningTests.isEmpty() && !Collections.disjoint(other.claimed, wanted)) {
                LOG.info("Closing a cached test context, because it holds {}", other.claimed);
                other.eviction.run();
            }
        }
    }

    void testStarted(Class<?> testClass) {
        runningTests.add(testClass);
    }

    void testFinished(Class<?> testClass, Runnable evictContext) {
        eviction = evictContext;
        runningTests.remove(testClass);
        CACHED.add(this);
    }

    @Override
    public void destroy() {
        CACHED.remove(this);
    }
}
