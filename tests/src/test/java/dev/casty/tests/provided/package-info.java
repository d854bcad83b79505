/** Tests of dependency injection: when constructors receive provided values, and how missing ones are reported. */
@NullMarked
package dev.casty.tests.provided;

import org.jspecify.annotations.NullMarked;
