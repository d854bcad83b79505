package dev.casty.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.ResourceLeakDetector;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Tracks every Netty buffer, and fails a test class that leaks one. */
public final class LeakCheck implements BeforeAllCallback, AfterAllCallback {
    private static final int COLLECTIONS = 5;

    private final ListAppender<ILoggingEvent> leaks = new ListAppender<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger(ResourceLeakDetector.class);
    private ResourceLeakDetector.Level before;

    @Override
    public void beforeAll(ExtensionContext context) throws InterruptedException {
        before = ResourceLeakDetector.getLevel();
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
        reportLeaks(); // simulated nodes of earlier test classes end without releasing their buffers
        leaks.start();
        logger.addAppender(leaks);
    }

    @Override
    public void afterAll(ExtensionContext context) throws InterruptedException {
        reportLeaks();
        logger.detachAppender(leaks);
        ResourceLeakDetector.setLevel(before);
        assertThat(leaks.list).extracting(ILoggingEvent::getFormattedMessage).isEmpty();
    }

    /** Netty reports a leaked buffer on the first tracked allocation after it has been garbage-collected. */
    private static void reportLeaks() throws InterruptedException {
        for (int i = 0; i < COLLECTIONS; i++) {
            System.gc();
            Thread.sleep(20);
            ByteBufAllocator.DEFAULT.directBuffer().release();
            ByteBufAllocator.DEFAULT.heapBuffer().release();
        }
    }
}
