/**
 * Ties the actor system to the lifecycle of the application context: when background work starts, what must finish
 * before the system closes, and what a CDS or AOT cache training run must skip.
 */
@NullMarked
package dev.casty.spring.lifecycle;

import org.jspecify.annotations.NullMarked;
