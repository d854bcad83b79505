package dev.casty.tests.guarantees.execution;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.casty.tests.guarantees.trace.Observation.Warning;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Redirects Casty's warnings from the console to a recorder. Loggers are global, so runs must not overlap. */
final class LogRecorder extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger casty = (Logger) LoggerFactory.getLogger("dev.casty");
    private final Logger events = (Logger) LoggerFactory.getLogger("dev.casty.events");
    private final @Nullable Level eventsLevel = events.getLevel();
    private final Predicate<Thread> threads;
    private volatile @Nullable Recorder recorder;

    /** Records only the warnings of matching threads. */
    LogRecorder(Predicate<Thread> threads) {
        this.threads = threads;
        start();
        events.setLevel(Level.WARN);
        casty.setAdditive(false);
        casty.addAppender(this);
    }

    void recordTo(Recorder target) {
        recorder = target;
    }

    @Override
    protected void append(ILoggingEvent line) {
        if (recorder != null && line.getLevel().isGreaterOrEqual(Level.WARN) && threads.test(Thread.currentThread())) {
            recorder.add(new Warning(recorder.peek(), line.getFormattedMessage()));
        }
    }

    @Override
    public void close() {
        casty.detachAppender(this);
        casty.setAdditive(true);
        events.setLevel(eventsLevel);
    }
}
