package dev.casty.runtime.flight;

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
public final class RecordingWatch implements AutoCloseable {
    private final @Nullable Object listener;

    /**
     * Starts watching.
     *
     * @param listen registers a listener with the system
     */
    public RecordingWatch(Function<SystemListener, Cancellable> listen) {
        listener = Flight.canRecord() ? Switch.begin(listen) : null;
    }

    @Override
    public void close() {
        if (listener != null) {
            Switch.end(listener);
        }
    }

    /** A separate class, so that it isn't loaded if {@code jdk.jfr} is missing. */
    private static final class Switch implements FlightRecorderListener {
        private final Function<SystemListener, Cancellable> listen;
        private @Nullable Cancellable listening;
        private boolean ended;

        private Switch(Function<SystemListener, Cancellable> listen) {
            this.listen = listen;
        }

        static Object begin(Function<SystemListener, Cancellable> listen) {
            var made = new Switch(listen);
            // Registration takes a few milliseconds, which should not delay the system's startup.
            Thread.ofVirtual().name("casty-recording").start(made::begin);
            return made;
        }

        static void end(Object listener) {
            if (listener instanceof Switch known) {
                known.end();
            }
        }

        private synchronized void begin() {
            if (!ended) {
                FlightRecorder.addListener(this);
                if (FlightRecorder.isInitialized()) {
                    look();
                }
            }
        }

        private synchronized void end() {
            ended = true;
            FlightRecorder.removeListener(this);
            if (listening != null) {
                listening.cancel();
            }
        }

        @Override
        public void recordingStateChanged(Recording recording) {
            look();
        }

        private synchronized void look() {
            boolean wanted = !ended && (new HandlerEvent().isEnabled() || new AskEvent().isEnabled());
            if (wanted && listening == null) {
                listening = listen.apply(new HandlerRecorder());
            } else if (!wanted && listening != null) {
                listening.cancel();
                listening = null;
            }
        }
    }
}
