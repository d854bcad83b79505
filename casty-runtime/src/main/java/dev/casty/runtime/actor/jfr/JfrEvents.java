package dev.casty.runtime.actor.jfr;

import dev.casty.Cancellable;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.SystemListener;
import java.util.function.Function;
import jdk.jfr.FlightRecorder;

/**
 * Emits the infrequent JFR events: restarts, slow handlers and journal writes. Does nothing unless Flight Recorder is
 * in use. Thread-safe.
 */
public final class JfrEvents {
    private static final boolean PRESENT = isPresent();

    private JfrEvents() {}

    private static boolean isPresent() {
        var recorder = ModuleLayer.boot().findModule("jdk.jfr");
        return recorder.isPresent() && JfrEvents.class.getModule().canRead(recorder.get());
    }

    /**
     * Starts a {@link RecordingMonitor}. That class isn't loaded if {@code jdk.jfr} is missing.
     *
     * @param listen registers a listener with the system
     */
    public static Cancellable watchRecordings(Function<SystemListener, Cancellable> listen) {
        return PRESENT ? RecordingMonitor.start(listen) : () -> {};
    }

    private static boolean isOn() {
        return PRESENT && FlightRecorder.isInitialized();
    }

    public static void restarted(String path, Throwable cause) {
        if (isOn()) {
            var event = new RestartEvent();
            event.actor = path;
            event.failure = cause.getClass().getName();
            event.commit();
        }
    }

    /** Records that a handler has been running for a second. */
    public static void longHandler(ActorInfo actor, String message) {
        if (isOn()) {
            var event = new LongHandlerEvent();
            event.actor = actor.path();
            event.message = message;
            event.commit();
        }
    }

    /** Starts timing a journal write. Pass the result to {@link #endWrite}. */
    public static Object beginWrite() {
        if (!isOn()) {
            return JfrEvents.class;
        }
        var event = new JournalWriteEvent();
        event.begin();
        return event;
    }

    /** Records a completed journal write. */
    public static void endWrite(Object token, long bytes) {
        if (PRESENT && token instanceof JournalWriteEvent event) {
            event.bytes = bytes;
            event.commit();
        }
    }
}
