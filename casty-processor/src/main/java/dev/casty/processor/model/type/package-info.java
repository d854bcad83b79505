/**
 * The structure of the types in messages and state, and the check whether they can be serialized. Validators and codec
 * generators share it.
 */
@NullMarked
package dev.casty.processor.model.type;

import org.jspecify.annotations.NullMarked;
