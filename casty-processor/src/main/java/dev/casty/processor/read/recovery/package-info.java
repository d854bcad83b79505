/**
 * Compares what a durable actor's code does with what recovery can restore. Generated code adapts to the results where
 * it can, and the rest become warnings.
 */
@NullMarked
package dev.casty.processor.read.recovery;

import org.jspecify.annotations.NullMarked;
