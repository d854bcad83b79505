/** Follows each piece of advice that the schema check gives about a saga, while sagas are running at every position. */
@NullMarked
package dev.casty.tests.sagachanges;

import org.jspecify.annotations.NullMarked;
