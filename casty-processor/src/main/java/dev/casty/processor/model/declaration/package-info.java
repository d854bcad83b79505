/**
 * Descriptions of Java declarations (classes, constructors, methods and parameters) and their source positions. It
 * also formats type names for diagnostics.
 */
@NullMarked
package dev.casty.processor.model.declaration;

import org.jspecify.annotations.NullMarked;
