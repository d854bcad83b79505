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
public final class RecordingMonitor implements AutoCloseable {
    private final Cancellable registration;

    /**
     * Starts watching.
     *
     * @param listen registers a listener with the system
     */
    public RecordingMonitor(Function<SystemListener, Cancellable> listen) {
        registration = JfrEvents.canRecord() ? Switch.start(listen) : () -> {};
    }

    @Override
    public void close() {
        registration.cancel();
    }

    /** A separate class, so that it isn't loaded if {@code jdk.jfr} is missing. */
    private static final class Switch implements FlightRecorderListener {
        private final Function<SystemListener, Cancellable> listen;
        private @Nullable Cancellable listening;
        private boolean stopped;

        private Switch(Function<SystemListener, Cancellable> listen) {
            this.listen = listen;
        }

        static Cancellable start(Function<SystemListener, Cancellable> listen) {
            var created = new Switch(listen);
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
}
