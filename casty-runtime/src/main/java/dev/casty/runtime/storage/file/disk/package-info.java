/**
 * The file system operations that the file journal needs, behind interfaces so that a simulation can crash them at any
 * point. The implementation for real disks is here too.
 */
@NullMarked
package dev.casty.runtime.storage.file.disk;

import org.jspecify.annotations.NullMarked;
