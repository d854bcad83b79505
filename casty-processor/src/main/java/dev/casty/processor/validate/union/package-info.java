/** Rules for unions: the annotated type, its members, cycles, and messages that several members accept. */
@NullMarked
package dev.casty.processor.validate.union;

import org.jspecify.annotations.NullMarked;
