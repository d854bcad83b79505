/**
 * The operations that tracked sets and maps share with their views. A view forwards each call to the same view of the
 * plain collection, and reports the edits by key to the log of the whole collection.
 */
@NullMarked
package dev.casty.runtime.durable.tracked.view;

import org.jspecify.annotations.NullMarked;
