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

/** The JFR event for an actor's restart after a failure. */
@Name("dev.casty.Restart")
@Label("Actor Restarted")
@Description("An actor was restarted after a failure.")
@Category("Casty")
@StackTrace(false)
@Enabled(true)
@Threshold("0 ms")
final class RestartEvent extends Event {
    @Label("Actor")
    @Nullable
    String actor;

    @Label("Failure")
    @Nullable
    String failure;
}
