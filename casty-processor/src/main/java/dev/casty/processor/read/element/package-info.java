/**
 * Queries on the compiler's elements that all readers share: annotations, visibility, supertypes and generated names.
 * They tolerate erroneous code and the differences between javac, ECJ and kapt.
 */
@NullMarked
package dev.casty.processor.read.element;

import org.jspecify.annotations.NullMarked;
