package dev.casty.depth;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Diverts the events of some loggers and their descendants into a list until it is closed. Thread-safe. */
public final class CapturedLog implements AutoCloseable {
    private final ListAppender<ILoggingEvent> appender = new ListAppender<>() {
        @Override
        protected void append(ILoggingEvent event) {
            event.prepareForDeferredProcessing(); // or the MDC would be read later, from the test's thread
            super.append(event);
        }
    };
    private final List<Runnable> resets = new ArrayList<>();

    /** Captures all of Casty's log from the level INFO, including the loggers that tests usually turn off. */
    public CapturedLog() {
        this(Level.INFO, "dev.casty", "dev.casty.events", "dev.casty.runtime.durable.spec.DependencyCheck");
    }

    public CapturedLog(Level level, String... loggers) {
        appender.start();
        Stream.of(loggers).forEach(name -> divert((Logger) LoggerFactory.getLogger(name), level));
    }

    private void divert(Logger logger, Level level) {
        var usualLevel = logger.getLevel();
        boolean isAdditive = logger.isAdditive();
        logger.addAppender(appender);
        logger.setAdditive(false);
        logger.setLevel(level);
        resets.add(() -> {
            logger.setLevel(usualLevel);
            logger.setAdditive(isAdditive);
            logger.detachAppender(appender);
        });
    }

    /** Runs an action, and returns what a logger has received meanwhile. */
    public static CapturedLog during(Level level, String logger, Runnable action) {
        try (var log = new CapturedLog(level, logger)) {
            action.run();
            return log;
        }
    }

    public List<ILoggingEvent> events() {
        synchronized (appender) { // Logback holds this lock while it appends
            return List.copyOf(appender.list);
        }
    }

    public void clear() {
        synchronized (appender) {
            appender.list.clear();
        }
    }

    public List<String> messages() {
        return events().stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    /** Returns the lines as a log file would have them, including levels and stack traces. */
    public List<String> lines() {
        return events().stream()
                .map(each -> each.getLevel() + " " + each.getFormattedMessage() + "\n"
                        + ThrowableProxyUtil.asString(each.getThrowableProxy()))
                .flatMap(String::lines)
                .toList();
    }

    public long stackTraces() {
        return events().stream()
                .filter(each -> each.getThrowableProxy() != null)
                .count();
    }

    @Override
    public void close() {
        resets.forEach(Runnable::run);
    }
}
