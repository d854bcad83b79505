package dev.casty.runtime.actor.jfr;

import jdk.jfr.Category;
import jdk.jfr.Enabled;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.StackTrace;
import jdk.jfr.Threshold;
import org.jspecify.annotations.Nullable;

/** The fields and default settings that the JFR events for single messages inherit. */
@Category("Casty")
@StackTrace(false)
@Enabled(false)
@Threshold("20 ms")
abstract class MessageEvent extends Event {
    @Label("Actor")
    @Nullable
    String actor;

    @Label("Message")
    @Nullable
    String message;

    @Label("Failure")
    @Nullable
    String failure;
}
