/**
 * The edits that tracked collections log, and their encoding. The opcodes are part of the stored format and must not
 * change.
 */
@NullMarked
package dev.casty.runtime.durable.tracked.edit;

import org.jspecify.annotations.NullMarked;
