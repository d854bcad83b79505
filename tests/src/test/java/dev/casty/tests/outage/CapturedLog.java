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
    private final List<Logger> loggers = Stream.of(
                    "dev.casty", "dev.casty.events", "dev.casty.runtime.durable.spec.DependencyCheck")
            .map(name -> (Logger) LoggerFactory.getLogger(name))
            .toList();
    private final List<Level> levels = loggers.stream().map(Logger::getLevel).toList();
    private final ListAppender<ILoggingEvent> appender = new ListAppender<>();

    public CapturedLog() {
        appender.start();
        casty.addAppender(appender);
        casty.setAdditive(false);
        loggers.forEach(each -> each.setLevel(Level.INFO));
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
        for (int at = 0; at < loggers.size(); at++) {
            loggers.get(at).setLevel(levels.get(at));
        }
        casty.setAdditive(true);
        casty.detachAppender(appender);
    }
}
