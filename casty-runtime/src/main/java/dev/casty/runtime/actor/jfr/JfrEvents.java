package dev.casty.runtime.actor.jfr;

import dev.casty.telemetry.ActorInfo;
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

    /** Whether the {@code jdk.jfr} module is available. */
    static boolean canRecord() {
        return PRESENT;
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
