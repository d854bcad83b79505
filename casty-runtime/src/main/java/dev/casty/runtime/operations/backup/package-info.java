/**
 * Backs up running file journals. The node that takes the backup pauses all journals at one instant, and then reads them
 * as they were at that instant. No request makes another node write a file.
 */
@NullMarked
package dev.casty.runtime.operations.backup;

import org.jspecify.annotations.NullMarked;
