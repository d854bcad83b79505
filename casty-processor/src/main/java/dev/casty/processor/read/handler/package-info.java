/** Reads handlers and hooks, collects the messages of an actor, and selects the handler and reply type for each. */
@NullMarked
package dev.casty.processor.read.handler;

import org.jspecify.annotations.NullMarked;
