@NullMarked
package dev.casty.tests.shared;

import org.jspecify.annotations.NullMarked;
