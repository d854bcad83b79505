/**
 * Internal types that all journals share, beyond the public SPI: a base class for wrappers, a receipt, and the
 * interfaces through which tools read, convert and scrub their states.
 */
@NullMarked
package dev.casty.runtime.storage.journal;

import org.jspecify.annotations.NullMarked;
