/**
 * Validates actors and unions. Each rule is a class that reads the model and returns violations, without side effects.
 *
 * <p>One mistake should produce one error, so a rule skips the cases that another rule reports.
 */
@NullMarked
package dev.casty.processor.validate;

import org.jspecify.annotations.NullMarked;
