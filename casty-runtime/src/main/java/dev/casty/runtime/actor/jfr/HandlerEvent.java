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

/** The JFR event for one run of a message handler. */
@Name("dev.casty.Handler")
@Label("Message Handled")
@Description("An actor has handled a message.")
@Category("Casty")
@StackTrace(false)
@Enabled(false)
@Threshold("20 ms")
final class HandlerEvent extends Event {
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
