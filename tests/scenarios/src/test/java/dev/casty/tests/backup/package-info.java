/** Tests that back up running clusters and restore them, and that start nodes on older copies of their journals. */
@NullMarked
package dev.casty.tests.backup;

import org.jspecify.annotations.NullMarked;
