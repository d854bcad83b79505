/**
 * JDK Flight Recorder (JFR) events for actors and journals; the {@code jdk.jfr} module is optional. No event is created
 * until a recording exists, because the JDK takes half a second to prepare the first one.
 */
@NullMarked
package dev.casty.runtime.actor.jfr;

import org.jspecify.annotations.NullMarked;
