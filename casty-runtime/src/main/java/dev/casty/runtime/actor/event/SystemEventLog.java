package dev.casty.runtime.actor.event;

import dev.casty.SystemEvent;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.RateLimit;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs system events to the SLF4J logger {@code dev.casty.events}, at most {@value #PER_SECOND} of each kind per
 * second. The number of suppressed events is logged with the next one. Messages are identified by class only, so their
 * contents stay out of the log.
 */
final class SystemEventLog {
    static final int PER_SECOND = 10;

    /** The path in the dead letter of a reply, which no actor has. */
    private static final String CALLER = "/asker";

    private final String system;
    private final Clock clock;
    /** One limit per kind of event, so that a flood of one kind can't hide the others. */
    private final ConcurrentMap<Class<?>, RateLimit> limits = new ConcurrentHashMap<>();

    SystemEventLog(String system, Clock clock) {
        this.system = system;
        this.clock = clock;
    }

    void log(SystemEvent event) {
        if (admits(event)) {
            write(event);
        }
    }

    /** Counts an event toward the rate limit, and returns whether it may be logged. */
    boolean admits(SystemEvent event) {
        var kind = event.getClass();
        int leftOut = limits.computeIfAbsent(kind, SystemEventLog::newLimit).take(clock.nanoTime());
        if (leftOut > 0) {
            Log.LOG.info("{} more {} events were not logged", leftOut, kind.getSimpleName());
        }
        return leftOut >= 0;
    }

    /** Logs the failure that begins an outage. It is the only line with the stack trace. */
    void logFirst(SystemEvent.ActorFailed event, Class<?> actor, RepeatedFailure kind) {
        var advice = switch (kind) {
            case ATTEMPT ->
                during(event) + ". The message is retried as its retry policy allows, so an outage needs no action"
                        + " here. If the cause is a bug, fix it";
            case START -> " to start. Supervision decides whether it tries again. Fix the cause";
            case JOURNAL -> during(event) + ", because its journal is blocked. Check the disk or the database";
        };
        Log.LOG.warn(
                "{}: {} failed{}. Further failures of {} with this cause are summarized",
                system,
                oneLine(event.path()),
                advice,
                actor.getName(),
                event.cause());
    }

    void log(Outages.Summary outage) {
        var course = outage.failures() + " times in " + outage.duration().toSeconds() + " s";
        var actor = outage.actor().getName();
        var cause = oneLine(outage.lastCause());
        if (outage.hasEnded()) {
            Log.LOG.info(
                    "{}: actors of {} have stopped failing: a minute has passed since they failed {}. Last cause: {}",
                    system,
                    actor,
                    course,
                    cause);
        } else {
            Log.LOG.warn(
                    "{}: actors of {} have failed {}; the first failure was logged with its stack trace."
                            + " Last cause: {}",
                    system,
                    actor,
                    course,
                    cause);
        }
    }

    void info(String text) {
        Log.LOG.info("{}: {}", system, oneLine(text));
    }

    /** Logs a warning, limited separately for each source, such as an actor class. */
    void warn(Class<?> source, String text) {
        int suppressed =
                limits.computeIfAbsent(source, SystemEventLog::newLimit).take(clock.nanoTime());
        if (suppressed == 0) {
            Log.LOG.warn("{}: {}", system, text);
        } else if (suppressed > 0) {
            Log.LOG.warn("{}: {} ({} similar warnings were not logged)", system, text, suppressed);
        }
    }

    /** Logs a warning that its caller gives only once. */
    void warn(String text) {
        Log.LOG.warn("{}: {}", system, text);
    }

    private static RateLimit newLimit(Class<?> source) {
        return new RateLimit(PER_SECOND, Duration.ofSeconds(1));
    }

    private void write(SystemEvent event) {
        var path = oneLine(event.path());
        switch (event) {
            case SystemEvent.DeadLetter e ->
                Log.LOG.info(
                        "{}: {} was not delivered to {}: {}",
                        system,
                        nameOf(e.message()),
                        path.equals(CALLER) ? "its caller" : path,
                        oneLine(e.reason()));
            case SystemEvent.Unhandled e ->
                Log.LOG.warn(
                        "{}: {} has no handler for {} in its current behavior, so the message had no "
                                + "effect. Add a handler, which may stash it",
                        system,
                        path,
                        nameOf(e.message()));
            case SystemEvent.ActorFailed e ->
                Log.LOG.warn(
                        "{}: {} failed{}. Supervision decides whether it restarts. Fix the cause{}",
                        system,
                        path,
                        during(e),
                        e.message() == null ? "" : ", or use ctx.refuse for an expected error",
                        e.cause());
            case SystemEvent.ActorRestarted e
            when e.restarts() == 0 ->
                Log.LOG.info("{}: {} was restarted, without counting toward its limit", system, path);
            case SystemEvent.ActorRestarted e ->
                Log.LOG.info("{}: {} was restarted (restart {} in its window)", system, path, e.restarts());
            case SystemEvent.ActorGaveUp e ->
                Log.LOG.error(
                        "{}: {} was stopped: {}. Any stored state is kept. It starts again when it is"
                                + " spawned or reactivated, so fix the failure that was logged before",
                        system,
                        path,
                        e.reason());
            case SystemEvent.HookFailed e ->
                Log.LOG.warn(
                        "{}: {}: {} threw, so that step is incomplete. Fix the cause",
                        system,
                        path,
                        e.hook(),
                        e.cause());
            case SystemEvent.VersionOverwritten e ->
                Log.LOG.warn(
                        "{}: {}: changes were lost, because the other side wrote last: {}. Implement "
                                + "Mergeable, or use the consistency QUORUM",
                        system,
                        path,
                        e.lost());
            case SystemEvent.MailboxHighWater e ->
                Log.LOG.warn(
                        "{}: {} is falling behind: about {} messages are waiting, so latency and "
                                + "memory use grow. Split its work across actors, or bound its mailbox",
                        system,
                        path,
                        e.waiting());
            case SystemEvent.RequestShed _, SystemEvent.EffectStuck _ -> {} // these have summaries of their own
        }
    }

    private static String during(SystemEvent.ActorFailed event) {
        var message = event.message();
        return message == null ? "" : " while handling " + nameOf(message);
    }

    /** The runtime substitutes a string for a message that it can't decode, so that class would be misleading. */
    private static String nameOf(Object message) {
        return message instanceof String ? "a message" : Descriptions.name(message);
    }

    /** Keeps a name or an error from forging another log line, or from controlling the reader's terminal. */
    static String oneLine(String text) {
        var line = new StringBuilder(text.length());
        for (int at = 0; at < text.length(); at++) {
            char each = text.charAt(at);
            switch (each) {
                case '\r' -> line.append("\\r");
                case '\n' -> line.append("\\n");
                case '\t' -> line.append(each);
                default -> line.append(isControl(each) ? "\\u%04x".formatted((int) each) : each);
            }
        }
        return line.toString();
    }

    private static boolean isControl(char character) {
        int type = Character.getType(character);
        return type == Character.CONTROL || type == Character.LINE_SEPARATOR || type == Character.PARAGRAPH_SEPARATOR;
    }

    /** A holder, because initializing a logger takes longer than starting a system. */
    private static final class Log {
        private static final Logger LOG = LoggerFactory.getLogger("dev.casty.events");
    }
}
