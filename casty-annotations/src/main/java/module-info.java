/**
 * Casty's annotations, and the cron parser that the compiler and the runtime share. This module has no dependencies.
 */
module dev.casty.annotation {
    exports dev.casty.annotation;
    exports dev.casty.pool;
    exports dev.casty.schedule;
}
