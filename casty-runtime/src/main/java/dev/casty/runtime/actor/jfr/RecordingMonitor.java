package dev.casty.runtime.actor.jfr;

import dev.casty.Cancellable;
import dev.casty.telemetry.SystemListener;
import java.util.function.Function;
import jdk.jfr.FlightRecorder;
import jdk.jfr.FlightRecorderListener;
import jdk.jfr.Recording;
import org.jspecify.annotations.Nullable;

/**
 * Watches JFR recordings, and registers a {@link HandlerRecorder} only while one of them enables its events, so that
 * they cost nothing otherwise.
 */
final class RecordingMonitor implements FlightRecorderListener {
    private final Function<SystemListener, Cancellable> listen;
    private @Nullable Cancellable listening;
    private boolean stopped;

    private RecordingMonitor(Function<SystemListener, Cancellable> listen) {
        this.listen = listen;
    }

    static Cancellable start(Function<SystemListener, Cancellable> listen) {
        var created = new RecordingMonitor(listen);
        // Registration takes a few milliseconds, which should not delay the system's startup.
        Thread.ofVirtual().name("casty-recording").start(created::start);
        return created::stop;
    }

    private synchronized void start() {
        if (!stopped) {
            FlightRecorder.addListener(this);
            if (FlightRecorder.isInitialized()) {
                update();
            }
        }
    }

    private synchronized void stop() {
        stopped = true;
        FlightRecorder.removeListener(this);
        if (listening != null) {
            listening.cancel();
        }
    }

    @Override
    public void recordingStateChanged(Recording recording) {
        update();
    }

    private synchronized void update() {
        boolean wanted = !stopped && (new HandlerEvent().isEnabled() || new AskEvent().isEnabled());
        if (wanted && listening == null) {
            listening = listen.apply(new HandlerRecorder());
        } else if (!wanted && listening != null) {
            listening.cancel();
            listening = null;
        }
    }
}
