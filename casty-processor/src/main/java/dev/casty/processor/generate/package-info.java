/**
 * Generates refs, contexts, dispatch classes and resources from the model. It doesn't depend on readers or validators,
 * and for an actor with errors it generates the parts that compile.
 */
@NullMarked
package dev.casty.processor.generate;

import org.jspecify.annotations.NullMarked;
