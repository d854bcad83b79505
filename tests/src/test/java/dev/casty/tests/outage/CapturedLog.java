package dev.casty.tests.outage;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Captures all of Casty's log from the level INFO. */
public final class CapturedLog implements AutoCloseable {
    private final Logger casty = (Logger) LoggerFactory.getLogger("dev.casty");
    private final Logger events = (Logger) LoggerFactory.getLogger("dev.casty.events");
    private final List<Level> levels =
            Stream.of(casty, events).map(Logger::getLevel).toList();
    private final ListAppender<ILoggingEvent> appender = new ListAppender<>();

    public CapturedLog() {
        appender.start();
        casty.addAppender(appender);
        casty.setAdditive(false);
        casty.setLevel(Level.INFO);
        events.setLevel(Level.INFO);
    }

    /** Returns the lines as a log file would have them, including those of stack traces. */
    public List<String> lines() {
        return appender.list.stream()
                .map(each -> each.getLevel() + " " + each.getFormattedMessage() + "\n"
                        + ThrowableProxyUtil.asString(each.getThrowableProxy()))
                .flatMap(String::lines)
                .toList();
    }

    long stackTraces() {
        return appender.list.stream()
                .filter(each -> each.getThrowableProxy() != null)
                .count();
    }

    @Override
    public void close() {
        casty.setLevel(levels.getFirst());
        events.setLevel(levels.getLast());
        casty.setAdditive(true);
        casty.detachAppender(appender);
    }
}
