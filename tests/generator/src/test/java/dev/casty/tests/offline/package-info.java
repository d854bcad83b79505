/** Property tests of the offline commands of {@code casty-journal}. */
@NullMarked
package dev.casty.tests.offline;

import org.jspecify.annotations.NullMarked;
