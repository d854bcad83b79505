/**
 * The file journal's in-memory index from keys to live records and wake times. Recently used keys are objects, and the
 * rest are packed into bytes so that millions fit in a small heap.
 */
@NullMarked
package dev.casty.runtime.storage.file.index;

import org.jspecify.annotations.NullMarked;
