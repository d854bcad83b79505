/** The interface of a validation rule, and the checks and message fragments that rules in several packages share. */
@NullMarked
package dev.casty.processor.validate.rule;

import org.jspecify.annotations.NullMarked;
