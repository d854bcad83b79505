package dev.casty.runtime.actor.jfr;

import jdk.jfr.Description;
import jdk.jfr.Label;
import jdk.jfr.Name;

/** The JFR event for one run of a message handler. */
@Name("dev.casty.Handler")
@Label("Message Handled")
@Description("An actor has handled a message.")
final class HandlerEvent extends MessageEvent {}
