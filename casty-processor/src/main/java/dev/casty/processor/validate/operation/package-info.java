/** The rules for operations, in addition to those that apply to every handler. */
@NullMarked
package dev.casty.processor.validate.operation;

import org.jspecify.annotations.NullMarked;
