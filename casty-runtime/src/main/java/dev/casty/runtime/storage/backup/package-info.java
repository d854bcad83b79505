/**
 * The directory of a backup: a copy of each file journal, and a manifest that lists their files. The manifest is written
 * last, so a backup is either complete or is refused.
 */
@NullMarked
package dev.casty.runtime.storage.backup;

import org.jspecify.annotations.NullMarked;
