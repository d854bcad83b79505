package dev.casty.runtime.actor.jfr;

import jdk.jfr.Category;
import jdk.jfr.Description;
import jdk.jfr.Enabled;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Threshold;
import org.jspecify.annotations.Nullable;

/** The JFR event for a handler that has been running for a second and has not finished. */
@Name("dev.casty.LongHandler")
@Label("Long Handler")
@Description("An actor has been busy with one message for a second, and still is.")
@Category("Casty")
@StackTrace(false)
@Enabled(true)
@Threshold("0 ms")
final class LongHandlerEvent extends Event {
    @Label("Actor")
    @Nullable
    String actor;

    @Label("Message")
    @Nullable
    String message;
}
