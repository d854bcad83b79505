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

/** The JFR event for an ask, from the send to the outcome. */
@Name("dev.casty.Ask")
@Label("Ask")
@Description("An ask, from sending the message to receiving the reply or failure.")
@Category("Casty")
@StackTrace(false)
@Enabled(false)
@Threshold("20 ms")
final class AskEvent extends Event {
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
