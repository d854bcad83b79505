/**
 * Decides which collection object is in a durable actor's field: the application's own, a wrapper around it, or a
 * recovered copy. Other code may refer to that object, so it is only replaced if nothing can notice.
 */
@NullMarked
package dev.casty.runtime.durable.tracked.field;

import org.jspecify.annotations.NullMarked;
