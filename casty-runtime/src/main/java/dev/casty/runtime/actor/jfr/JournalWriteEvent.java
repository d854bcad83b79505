package dev.casty.runtime.actor.jfr;

import jdk.jfr.Category;
import jdk.jfr.DataAmount;
import jdk.jfr.Description;
import jdk.jfr.Enabled;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Threshold;

/** The JFR event for writing and syncing one batch of journal entries. */
@Name("dev.casty.JournalWrite")
@Label("Journal Written")
@Description("A journal has made a batch of entries durable.")
@Category("Casty")
@StackTrace(false)
@Enabled(true)
@Threshold("20 ms")
final class JournalWriteEvent extends Event {
    @Label("Bytes")
    @DataAmount
    long bytes;
}
