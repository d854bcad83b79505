package dev.casty.runtime.actor.jfr;

import jdk.jfr.Description;
import jdk.jfr.Label;
import jdk.jfr.Name;

/** The JFR event for an ask, from the send to the outcome. */
@Name("dev.casty.Ask")
@Label("Ask")
@Description("An ask, from sending the message to receiving the reply or failure.")
final class AskEvent extends MessageEvent {}
